/** The row above the picture: one sentence, what to do about it, and the way to the incidents. */
import { type CSSProperties, useCallback, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { shallow } from "zustand/shallow";
import type { Instant } from "../../core/base/index.ts";
import { ExporterOffer, OtherSideOffer } from "../incidents/alarms/ExporterOffers.tsx";
import { offerExporters } from "../incidents/alarms/other-exporters.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import { sessionHistory } from "../ui/session-history.ts";
import { Button, Icon, WholeNames } from "../ui/controls/index.ts";
import { pageText } from "../ui/page.text.ts";
import {
  formatNumber,
  useActions,
  useConnection,
  usePage,
  useSampled,
  useAppStore,
} from "../ui/page/index.ts";
import { useConnectionFailure } from "../ui/use-status-line.ts";
import {
  SlowMotionBadge,
  SlowMotionButton,
  StepSentence,
  WatchButton,
  loadWrites,
  loadedWrites,
  watchWrite,
} from "../slow-motion/index.ts";
import type { AppState, Connection } from "../store/index.ts";
import { type ShownSentence, holdSentence } from "./hold-sentence.ts";
import { hasLastingProblem, summarize } from "./summarize.ts";
import { summaryText } from "./summary.text.ts";

/** The history is read each second and when the cluster changes, not for every message. */
function useHistory<T>(read: (state: AppState, now: Instant) => T): T {
  return useSampled(read, shallow, undefined, (state) => state.time ?? state.tableCluster);
}

/** A write can be stranded or lost only in an incident. A snapshot needs none. */
function needsWrites(state: AppState): boolean {
  const tape = state.session?.journal.logTape;
  return tape?.hasIndexes === true && (tape.hasSnapshots || countIncidents(state) > 0);
}

function useSentence(line: ExplainedLine, connection: Connection) {
  const [writes, setWrites] = useState(loadedWrites);
  const shown = useRef<ShownSentence | undefined>(undefined);
  const isNeeded = useHistory(needsWrites);
  useEffect(() => {
    if (isNeeded) void loadWrites().then(setWrites);
  }, [isNeeded]);
  return useHistory(
    useCallback(
      (state, now) => {
        const next = summarize({ ...state, writes }, now, line, connection);
        shown.current = holdSentence(shown.current, next, state, now, line);
        const { entry, ...sentence } = shown.current.sentence;
        return { ...sentence, index: entry?.index, term: entry?.term };
      },
      [line, connection, writes],
    ),
  );
}

export function Summary({ line }: { line: ExplainedLine }) {
  const { store } = usePage();
  const present = useConnection();
  const connection = useConnectionFailure() ?? present;
  const { lead, rest, election, isElectionUnseen, isAboutEntry, index, term } = useSentence(
    line,
    connection,
  );
  const isFolded = useAppStore((state) => !state.panelOpen && !state.isSharing);
  const isLive = useAppStore(
    (state) => state.session?.name.type === "live" && state.time === undefined,
  );
  const mayRetry = isLive && line.isUnconfirmed && connection.canRetry;
  // Present trouble needs the room and the attention, but an election explains a second leader.
  const isCalm = !line.isBad && line.problem + line.cause === "";
  const hasRoom = election !== undefined || isCalm || line.trouble === "two-leaders";
  const mayWatch = hasRoom && !line.isUnconfirmed && !isElectionUnseen;
  const whole = `${lead} ${rest}`.trim();
  return (
    <section className="summary line" aria-label={summaryText.name}>
      <h2 className="hidden">{summaryText.name}</h2>
      <div className="summary-text line" style={sizeFor(whole)}>
        <p dir="ltr" title={`${whole}\n${line.advice}`.trim()}>
          <strong>
            <WholeNames text={lead} />
          </strong>{" "}
          <WholeNames text={rest} />
        </p>
        {mayRetry && <Remedy retryLabel={connection.retryLabel} />}
        {isLive && !line.isUnconfirmed && <OtherSideOffer />}
      </div>
      {index !== undefined && term !== undefined ? (
        <SlowMotionButton
          label={isAboutEntry ? undefined : summaryText.watchEntry(index)}
          onClick={() => watchWrite(store, { index, term })}
        />
      ) : (
        mayWatch && <WatchButton label={election === "first" ? undefined : summaryText.watchLast} />
      )}
      {isFolded && <IncidentsButton />}
    </section>
  );
}

/** The same row in slow motion. Its longest sentence sets the size of the text for all steps. */
export function StepSummary() {
  const steps = useAppStore((state) => state.slowMotion?.replay.steps) ?? [];
  const [longest = ""] = steps
    .map(({ headline, explanation }) => `${headline} ${explanation}`)
    .toSorted((a, b) => b.length - a.length);
  return (
    <section className="summary line" aria-label={summaryText.name}>
      <SlowMotionBadge />
      <div className="summary-text line" style={sizeFor(longest)}>
        <StepSentence />
      </div>
    </section>
  );
}

/** Rounded, so that the size of the text does not change with each digit. */
function sizeFor(sentence: string): CSSProperties {
  return { "--letters": Math.ceil(sentence.length / 20) * 20 } as CSSProperties;
}

/** Offers another exporter once the watched one is gone: the page retries that one by itself. */
function Remedy({ retryLabel }: { retryLabel: string }) {
  const actions = useActions();
  const offer = useSampled((state) =>
    state.status?.type === "offline" || state.status?.type === "connecting"
      ? offerExporters(state)[0]
      : undefined,
  );
  if (offer !== undefined) return <ExporterOffer url={offer} className="button primary" />;
  return (
    <Button className="button" onClick={() => actions.retry()}>
      {retryLabel}
    </Button>
  );
}

function countIncidents({ session }: AppState): number {
  return session === undefined ? 0 : sessionHistory(session).groups.length;
}

function IncidentsButton() {
  const actions = useActions();
  const count = useHistory(countIncidents);
  const isLasting = useHistory(hasLastingProblem);
  // The task of an exercise is in the panel.
  const isExercise = useAppStore((state) => state.exercise !== undefined);
  useEffect(() => {
    if (isLasting || isExercise) queueMicrotask(() => unfold(() => actions.suggestPanel()));
  }, [isLasting, isExercise, actions]);
  const open = (): void => {
    actions.setTab("incidents");
    actions.setPanelOpen(true);
  };
  return (
    <Button
      className="button to-incidents"
      onClick={({ currentTarget }) => {
        // Safari does not focus a clicked button.
        currentTarget.focus();
        unfold(open);
        // On a phone it opens below the dock.
        document.querySelector(".panel")?.scrollIntoView({ block: "nearest" });
      }}
    >
      <Icon name="panel" />
      <span className="to-incidents-name">{pageText.panels.titles.incidents}</span>{" "}
      <span className="incident-count">{formatNumber(count)}</span>
    </Button>
  );
}

/** The panel replaces its button, so it takes the focus if that button had it. */
function unfold(open: () => void): void {
  const hadFocus = document.activeElement?.matches(".to-incidents");
  flushSync(open);
  if (hadFocus) document.querySelector<HTMLElement>('[data-tab="incidents"]')?.focus();
}
