/** The dialog with two recordings side by side; once closed, the page shows the first one again. */
import {
  type RefObject,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  useMemo,
  useId,
} from "react";
import { STEPPER } from "#viewer/app/input/double-click.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { actionOf } from "#viewer/app/input/key-table.ts";
import { PAGE_KEYS } from "../../keys/keys.ts";
import { RecordingPair } from "./pair.ts";
import type { Actions, PaneApp } from "../../store/index.ts";
import {
  sideBySideText,
  differencesText,
  divergenceText,
  searchProgressText,
} from "./side-by-side.text.ts";
import { Dialog } from "../../ui/Dialog.tsx";
import { passFocusOn } from "../../ui/pass-focus-on.ts";
import { type PageContextValue, usePage, PageProvider, useAppStore } from "../../ui/page/index.ts";
import { SharedTime, StepButton } from "./SharedTime.tsx";
import { useStore } from "zustand";
import { Icon, Observed, Button, IconButton } from "../../ui/controls/index.ts";
import { RecordingChooser } from "./RecordingChooser.tsx";
import { RecordingPane } from "./RecordingPane.tsx";
import { alignmentText } from "#workbench/core/history/tell/compare/index.ts";
import { HelpDialog } from "../../help/HelpDialog.tsx";
import "./side.css";

export function SideBySide({ panes }: { panes: readonly [PaneApp, PaneApp] }) {
  const { store, actions } = usePage();
  const all = useRef<HTMLDivElement>(null);
  const [pair] = useState(
    () => new RecordingPair(panes, requireValue(store.getState().session, "a recording is shown")),
  );

  useEffect(() => {
    pair.open();
    return () => {
      pair.close();
      // A dialog that a link opened has no button to return the focus to.
      if (document.activeElement === document.body) passFocusOn();
    };
  }, [pair]);

  const [help, setHelp] = useState(false);
  useHelpKey(all, setHelp);

  const leave = (): void => {
    const [{ at }] = pair.state.getState().spots;
    actions.closeSideBySide();
    actions.seek(at);
  };

  return (
    <>
      <Dialog title={sideBySideText.title} className="side-dialog" onClose={leave}>
        <div ref={all} className="side">
          <ComparedRecordings pair={pair} panes={panes} />
        </div>
      </Dialog>
      {help && <HelpDialog screen="comparison" onClose={() => setHelp(false)} />}
    </>
  );
}

function useHelpKey(all: RefObject<HTMLElement | null>, show: (help: boolean) => void): void {
  useEffect(() => {
    const dialog = all.current?.closest("dialog");
    const pressed = (event: KeyboardEvent): void => {
      const isTyping = event.target instanceof Element && event.target.matches("input, textarea");
      if (actionOf(PAGE_KEYS, event) === "openHelp" && !isTyping) show(true);
    };
    dialog?.addEventListener("keydown", pressed);
    return () => dialog?.removeEventListener("keydown", pressed);
  }, [all, show]);
}

function ComparedRecordings(props: { pair: RecordingPair; panes: readonly [PaneApp, PaneApp] }) {
  const { pair, panes } = props;
  const page = usePage();
  const sharedPage = useMemo(() => pageOf(pair, page), [page, pair]);
  const timeFormat = useAppStore((state) => state.timeFormat);
  const theme = useAppStore((state) => state.theme);

  useLayoutEffect(() => {
    pair.store.getState().setTimeFormat(timeFormat);
    pair.store.getState().inheritTheme(theme);
  }, [pair, timeFormat, theme]);

  const hasBoth = useStore(pair.state, (state) => state.hasBoth);
  const [a, b] = panes;

  return (
    <>
      <div className="side-panes">
        <RecordingPane letter="A" pane={a} pair={pair} />
        {hasBoth ? (
          <RecordingPane letter="B" pane={b} pair={pair} />
        ) : (
          <RecordingChooser pane={b} />
        )}
      </div>
      {hasBoth && (
        <PageProvider value={sharedPage}>
          <DifferenceSummary pair={pair} />
          <DivergenceButtons pair={pair} />
          <AlignmentControl pair={pair} />
          <SharedTime pair={pair} a={a} />
        </PageProvider>
      )}
    </>
  );
}

/**
 * Returns the page context for the dialog's playback controls and timeline, with actions that move
 * both recordings.
 */
function pageOf(pair: RecordingPair, page: PageContextValue): PageContextValue {
  const actions: Actions = {
    ...page.actions,
    openPlayhead: () => pair,
    seek: (at) => pair.seek(at),
    goLive: () => pair.goLive(),
    // The dialog has no incident cards to open.
    openIncident: () => undefined,
  };
  return { ...page, store: pair.store, actions };
}

function DifferenceSummary({ pair }: { pair: RecordingPair }) {
  const differences = useStore(pair.state, (state) => state.differences);
  const located = useStore(pair.state, (state) => state.spots);
  const playing = useAppStore((state) => state.time?.playing === true);
  const differs = differences.type === "differ";

  return (
    <p
      className={differs ? "side-verdict side-differs" : "side-verdict"}
      // While time plays, the text changes too fast to be read aloud.
      aria-live={playing ? "off" : "polite"}
    >
      <Icon name={differs ? "warning" : differences.type === "same" ? "good" : "unknown"} />
      <span>
        {differencesText(differences, located)} <Observed why={sideBySideText.source} />
      </span>
    </p>
  );
}

/** Buttons to the instants where the two recordings begin to differ or to agree. */
function DivergenceButtons({ pair }: { pair: RecordingPair }) {
  const divergence = useStore(pair.state, (state) => state.divergence);
  return (
    <div className="side-divergences" role="group" aria-label={sideBySideText.divergences}>
      <StepButton step="previousDivergence" onClick={() => pair.goToDivergence(-1)} />
      <StepButton step="nextDivergence" onClick={() => pair.goToDivergence(1)} />
      <p>
        <span role="status">{divergence === undefined ? "" : divergenceText(divergence)}</span>{" "}
        <span aria-hidden="true">{searchProgressText(divergence)}</span>
      </p>
    </div>
  );
}

const NUDGE_MS = 100;

/** How far B is shifted against A, and a field to change that. */
function AlignmentControl({ pair }: { pair: RecordingPair }) {
  const alignment = useStore(pair.state, (state) => state.alignment);
  const { by, shiftMs } = alignment;
  const field = useId();
  const [draft, setDraft] = useState<string | undefined>(undefined);
  const nudge = (ms: number) => () => pair.shiftBy(Math.round(shiftMs) + ms);

  return (
    <div className="side-shift row" role="group" aria-label={sideBySideText.alignment}>
      <p role="status">{alignmentText(alignment)}</p>
      <label htmlFor={field}>{sideBySideText.shift}</label>
      <span className="side-shift-field line">
        <IconButton
          icon="minus"
          {...STEPPER}
          label={sideBySideText.earlier}
          onClick={nudge(-NUDGE_MS)}
        />
        <input
          id={field}
          className="field mono"
          type="number"
          step="any"
          value={draft ?? (by === "unsettled" ? "" : String(Math.round(shiftMs) / 1_000))}
          onChange={({ target }) => {
            setDraft(target.value);
            if (Number.isFinite(target.valueAsNumber)) pair.shiftBy(target.valueAsNumber * 1_000);
          }}
          onBlur={() => setDraft(undefined)}
        />
        <span>{sideBySideText.shiftUnit}</span>
        <IconButton
          icon="plus"
          {...STEPPER}
          label={sideBySideText.later}
          onClick={nudge(NUDGE_MS)}
        />
      </span>
      {by === "hand" && (
        <Button onClick={() => pair.shiftBy(undefined)}>{sideBySideText.alignAgain}</Button>
      )}
    </div>
  );
}
