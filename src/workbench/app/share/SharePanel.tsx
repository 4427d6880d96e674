/**
 * The panel that shares the open source as a link, an image, a video, a replay file or data. It
 * replaces the side panel while it is open.
 */
import { useCallback, useEffect, useMemo, useRef, useState } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import type { Stage } from "#viewer/app/graph/index.ts";
import { createImageComposer } from "./image-scene.ts";
import { hasLiveLink } from "./has-live-link.ts";
import { type Session, instantFormat } from "../store/index.ts";
import { shareText } from "./export.text.ts";
import { pageText } from "../ui/page.text.ts";
import { usePage, useAppStore } from "../ui/page/index.ts";
import { Button, IconButton } from "../ui/controls/index.ts";
import { useMediaQuery } from "../ui/use-media-query.ts";
import type { ThemeName } from "#viewer/core/picture/theme/index.ts";
import { instant, since } from "#viewer/core/base/index.ts";
import { mayHoldBackFiles } from "../capture/file-output.ts";
import { RecordButton } from "../capture/RecordButton.tsx";
import { CopyLink, useLink } from "./CopyLink.tsx";
import { FileButtons } from "./FileButtons.tsx";
import { LiveLinkButtons } from "./LiveLink.tsx";
import { Preview, useImageState } from "./Preview.tsx";
import { Progress } from "./Progress.tsx";
import { proposedTitle } from "./proposed-title.ts";
import { type ShareInput, saveReplay } from "./save-files.ts";
import { SharedTexts } from "./SharedTexts.tsx";
import { useJobs } from "./use-job.ts";
import { type ChosenTimeRange, type SharedTimeRange, useTimeRange } from "./use-time-range.ts";
import "./share.css";

const TITLE_LENGTH = 200;

export function SharePanel({ stage }: { stage: Stage | undefined }) {
  const { actions } = usePage();
  const session = useAppStore((state) => state.session);
  const isLive = session?.name.type === "live";

  // Show notices here during slow motion, which hides the time bar that usually shows them.
  const notice = useAppStore((state) => state.slowMotion && state.notice);
  const panel = useRef<HTMLElement>(null);

  useEffect(() => {
    const element = panel.current;
    // Focus the panel, so that Esc closes it and Tab moves into it.
    moveFocus(element);

    const onKeyDown = (event: KeyboardEvent): void => {
      const isAbove =
        event.target instanceof Element && event.target.closest("[role=menu], dialog");
      if (event.key !== "Escape" || isAbove) return;
      event.preventDefault();
      event.stopPropagation();
      actions.setSharing(false);
    };

    element?.addEventListener("keydown", onKeyDown);
    return () => element?.removeEventListener("keydown", onKeyDown);
  }, [actions]);

  return (
    <aside ref={panel} className="panel share" aria-label={shareText.title} tabIndex={-1}>
      <div className="share-head">
        <h2>{shareText.title}</h2>
        {/* Record stands apart from the form, whose time range and choice of texts don't apply. */}
        {isLive && <RecordButton className="button small" />}
        {notice === undefined ? (
          isLive && <p className="share-record small muted">{shareText.record}</p>
        ) : (
          <p className="notice small ellipsis" role="status">
            {notice}
          </p>
        )}
        <IconButton icon="close" label={pageText.close} onClick={() => actions.setSharing(false)} />
      </div>
      {session !== undefined && <ShareForm session={session} stage={stage} />}
    </aside>
  );
}

function ShareForm({ session, stage }: { session: Session; stage: Stage | undefined }) {
  const { store, actions } = usePage();
  const timeRange = useTimeRange(session);
  const { name } = timeRange;
  const range = timeRange.timeRange;
  const imageState = useImageState(timeRange.ofImage);
  const proposed = useProposedTitle(session, timeRange);
  const proposedForImage = useProposedTitle(session, timeRange.ofImage);
  const [typed, setTyped] = useState<string | undefined>(undefined);
  const theme = useTheme();
  const jobs = useJobs();
  const title = typed ?? proposed;
  const [wantsTexts, setWantsTexts] = useState(false);
  // A simulation has no texts but our own.
  const isRun = session.controls !== undefined;
  const keepsTexts = wantsTexts || isRun;
  const [cut, onCut] = useState<string | undefined>(undefined);
  const { goesOn, wonAt } = timeRange;
  const link = useLink({ session, timeRange: range, title, goesOn, wonAt, keepsTexts, onCut });

  // Keep the composer, because it remembers what it has read of the event log.
  const pageLayout = useCallback(() => stage?.layout, [stage]);
  const composer = useMemo(
    () => createImageComposer(pageLayout, { keepsTexts }),
    [pageLayout, keepsTexts],
  );

  const shared = {
    store,
    actions,
    imageState,
    pageLayout,
    composer,
    session,
    title,
    theme,
    name,
    timeRange: range,
    goesOn,
    wonAt,
    keepsTexts,
    onCut,
  };

  const image: ShareInput = { ...shared, title: typed ?? proposedForImage };
  const saveReplayFile = (): void =>
    jobs.run((control) => saveReplay(shared satisfies ShareInput, control), {
      title: shareText.replay.running,
    });

  return (
    <div className="share-body">
      {hasLiveLink(session) && <LiveLinkButtons />}
      <Preview shared={image} />
      <input
        className="field"
        aria-label={shareText.name}
        value={title}
        maxLength={TITLE_LENGTH}
        onChange={({ currentTarget }) => {
          setTyped(currentTarget.value);
          timeRange.keepForTitle();
        }}
      />
      <TimeRangeSwitch shared={timeRange} begins={link.type === "ready" ? link.from : undefined} />
      {!isRun && (
        <SharedTexts session={session} areIncluded={wantsTexts} onChange={setWantsTexts} />
      )}
      {/* The key resets the button, which may still show a link made for the other choice. */}
      <CopyLink
        key={`${keepsTexts}`}
        link={link}
        isRun={isRun}
        isBusy={jobs.isBusy}
        onReplay={saveReplayFile}
      />
      {!keepsTexts && cut !== undefined && (
        <p className="share-cut small" role="note">
          {cut}
        </p>
      )}
      {mayHoldBackFiles() && <p className="small muted">{shareText.mayAsk}</p>}
      <FileButtons
        shared={shared}
        ofImage={image}
        jobs={jobs}
        onVideo={timeRange.hold}
        onReplay={saveReplayFile}
      />
      <Progress jobs={jobs} />
      <p className="small muted">
        {isRun ? shareText.link.holdsRun : shareText.link.holds(keepsTexts)}
      </p>
    </div>
  );
}

/** Proposes a new title only when the time range changes: one that keeps changing can't be edited. */
function useProposedTitle(session: Session, chosen: ChosenTimeRange): string {
  const { name, timeRange } = chosen;
  const stateInRange = useImageState(chosen);

  return useMemo(
    () => proposedTitle(stateInRange(), session, name, timeRange),
    [stateInRange, session, name, timeRange],
  );
}

const DARK = "(prefers-color-scheme: dark)";

/** The theme that the page shows: that of the system, unless the viewer has chosen one. */
function useTheme(): ThemeName {
  const chosen = useAppStore((state) => state.theme);
  const isDark = useMediaQuery(DARK);
  if (chosen !== "system") return chosen;
  return isDark ? "dark" : "light";
}

/** A link counts as truncated if it begins this much too late. Less may be due to rounding. */
const LATER_MS = 100;

/**
 * Shows and changes the shared time range. `begins` is where the link really begins, which is later
 * than the range if older messages are gone.
 */
function TimeRangeSwitch(props: { shared: SharedTimeRange; begins: number | undefined }) {
  const { shared, begins = 0 } = props;
  const text = shareText.timeRange;
  const { names, name: chosen, timeRange } = shared;
  const format = useAppStore(instantFormat);
  const { from, to } = timeRange;
  const hasEventLog = useAppStore((state) => state.slowMotion === undefined);
  const isTruncated = begins > from + LATER_MS;

  return (
    <div className="share-part">
      <div className="share-switch" role="group" aria-label={text.name}>
        {names.map((name) => (
          <Button key={name} aria-pressed={name === chosen} onClick={() => shared.choose(name)}>
            {text.titles[name]}
          </Button>
        ))}
      </div>
      <p className="small muted">
        {text.range(format(from), format(to), since(from, to))} {hasEventLog && text.drag}
      </p>
      {isTruncated && <p className="small">{text.truncated(format(instant(begins)))}</p>}
    </div>
  );
}
