/**
 * Tracks the time range that is shared. While the share panel is open, the range is marked on the
 * timeline, where its ends can be dragged. A range that has no end yet, such as "All", grows with
 * the live view. The last 10 s stay as they were when chosen, so that nothing slides out of them.
 * Only a newer election or loss of the leader moves them, and only until they have a title.
 */
import { useCallback, useLayoutEffect, useState } from "react";
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { Election } from "#workbench/core/history/explain/index.ts";
import { settlingElection } from "./featured-incident.ts";
import {
  type Interregnum,
  TIME_RANGE_NAMES,
  type TimeRange,
  type TimeRangeName,
  type TimeRanges,
  endOfRecent,
  isSameTimeRange,
  proposedTimeRange,
  timeRangesOf,
} from "./time-range.ts";
import { type Session, type AppState, sessionHistory } from "../store/index.ts";
import { type IncidentCard, chosenCard, incidentCards } from "../incidents/cards/incident-cards.ts";
import { usePage, useSampled, useAppStore } from "../ui/page/index.ts";
import { lineWithCause } from "../incidents/alarms/index.ts";
import { latestElection } from "../slow-motion/index.ts";
import { summarize } from "../summary/summarize.ts";
import { connectionOf } from "../ui/status/index.ts";
import { nodeLabel } from "../ui/controls/index.ts";

export interface ChosenTimeRange {
  /** The time ranges that the viewer can choose from now. */
  readonly names: readonly TimeRangeName[];
  readonly name: TimeRangeName;
  readonly timeRange: TimeRange;
  /** The time range reaches up to now, so it changes every second. */
  readonly goesOn: boolean;
  /** The election, if that is what was chosen. */
  readonly election: Election | undefined;
}

export interface SharedTimeRange extends ChosenTimeRange {
  /** The choice as an image takes it. It shows the present, so its last 10 s follow the live view. */
  readonly ofImage: ChosenTimeRange;
  /** When the chosen election was won, or the one that settled the chosen incident. */
  readonly wonAt: Instant | undefined;
  readonly choose: (name: TimeRangeName) => void;
  /** Marks a time range that depends on the live view, so that it stays as it is now. */
  readonly hold: () => void;
  /** Keeps the time range from moving away from a title that the viewer types for it. */
  readonly keepForTitle: () => void;
}

export function useTimeRange(session: Session): SharedTimeRange {
  const { store } = usePage();
  const [before] = useState(() => store.getState().timeRange);
  const [choice, setChoice] = useState(() => firstChoice(store.getState(), session));
  const incidentAt = useAppStore((state) => state.incidentAt);
  const cardId = useAppStore((state) => state.cardId);

  const read = useCallback(
    (state: AppState) => chosenTimeRange({ ...state, incidentAt, cardId }, session, choice),
    [session, choice, incidentAt, cardId],
  );

  // Sample once a second, because a range may grow even while no message arrives.
  const chosen = useSampled(read, isSameChoice, undefined, nothing);
  const readOfImage = useCallback(
    (state: AppState) =>
      chosenTimeRange({ ...state, incidentAt, cardId }, session, { ...choice, madeAt: undefined }),
    [session, choice, incidentAt, cardId],
  );

  const ofImage = useSampled(readOfImage, isSameChoice, undefined, nothing);
  const { name, timeRange, goesOn } = chosen;

  const mark = useCallback(
    (marked: TimeRange) => setChoice((old) => ({ ...old, name: "marked", marked })),
    [],
  );

  useLayoutEffect(() => {
    store.getState().markTimeRange(timeRange);
    const unsubscribe = store.subscribe(({ timeRange: onStrip }) => {
      if (onStrip !== undefined && !isSameTimeRange(onStrip, timeRange)) mark(onStrip);
    });
    return () => {
      unsubscribe();
      // What the viewer has marked stays marked when the panel closes.
      if (name !== "marked") store.getState().markTimeRange(before);
    };
  }, [store, timeRange, name, before, mark]);

  const isRecentOfLive = (): boolean => name === "recent" && isLiveView(store.getState(), session);

  const keepForTitle = (): void => {
    if (goesOn && name !== "election") {
      mark(timeRange);
    } else if (isRecentOfLive()) {
      setChoice({ ...choice, madeAt: timeRange.to, hasTitle: true });
    }
  };

  const findWon = useCallback(
    (state: AppState) => (state.slowMotion ? undefined : chosenElection(state, chosen)?.to),
    [chosen],
  );
  const wonAt = useSampled(findWon, Object.is, undefined, nothing);

  return {
    ...chosen,
    ofImage,
    wonAt,
    choose: (next) => {
      const election = next === "election" ? offeredElection(store.getState()) : undefined;
      setChoice({ ...choice, name: next, madeAt: session.liveTime(), election });
    },
    hold: () => {
      if ((goesOn && name !== "election") || isRecentOfLive()) mark(timeRange);
    },
    keepForTitle,
  };
}

interface Choice {
  readonly name: TimeRangeName;
  readonly marked: TimeRange | undefined;
  /**
   * The live time at which the choice was made. In the live view, the last 10 s end there, or without
   * it at the present.
   */
  readonly madeAt: Instant | undefined;
  /** The viewer has typed a title for the last 10 s, so not even an election moves them. */
  readonly hasTitle?: boolean;
  /** The election that was chosen. It stays until it is chosen again, whatever happens since. */
  readonly election?: Election | undefined;
}

function firstChoice(state: AppState, session: Session): Choice {
  const marked = state.slowMotion ? undefined : (state.timeRange ?? state.time?.loop);
  const madeAt = session.liveTime();
  const { election: offered, ...others } = currentTimeRanges(state, session, { marked, madeAt });
  const isNews =
    offered !== undefined && isLiveView(state, session) && tellsOfElection(state, madeAt);
  const proposed = proposedTimeRange(isNews ? { ...others, election: offered } : others);
  const election = proposed === "election" ? offeredElection(state) : undefined;
  // For log files propose everything, because usually nothing happened in their last seconds.
  const isLogged = session.name.type === "recording" && session.name.isLogged === true;
  return { name: isLogged && proposed === "recent" ? "all" : proposed, marked, madeAt, election };
}

/** Whether the sentence above the picture begins with the last election. */
function tellsOfElection(state: AppState, now: Instant): boolean {
  const connection = connectionOf(state, now);
  const line = lineWithCause(state, now, connection);
  return summarize(state, now, line, connection).election === "first";
}

/** The last election, unless slow motion offers its own, or the page has forgotten its messages. */
function offeredElection(state: AppState): Election | undefined {
  const election = state.slowMotion === undefined ? latestElection(state) : undefined;
  const first = state.session?.fullEventLog.from ?? Infinity;
  return election?.to !== undefined && election.to >= first ? election : undefined;
}

function chosenTimeRange(state: AppState, session: Session, choice: Choice): ChosenTimeRange {
  const timeRanges = currentTimeRanges(state, session, choice);
  const { [choice.name]: timeRange } = timeRanges;
  const name = timeRange === undefined ? "recent" : choice.name;
  const isLive = isLiveView(state, session);

  return {
    names: TIME_RANGE_NAMES.filter((one) => timeRanges[one] !== undefined),
    name,
    timeRange: timeRange ?? timeRanges.recent,
    goesOn: isLive && name !== "marked" && timeRange?.to === timeRanges.all.to,
    election: name === "election" ? choice.election : undefined,
  };
}

function isLiveView({ time }: AppState, { name }: Session): boolean {
  return time === undefined && name.type === "live";
}

/** The election that was chosen, or the one that settled the chosen incident. */
export function chosenElection(
  state: AppState,
  { name, election, timeRange }: Omit<ChosenTimeRange, "names">,
): Election | undefined {
  const card = name === "incident" && state.session ? openedCard(state, state.session) : undefined;
  return election ?? (card && settlingElection(card, timeRange.to));
}

/** The card of the incident that is open, if any. */
export function openedCard(
  { incidentAt, cardId, tableCluster }: AppState,
  session: Session,
): IncidentCard | undefined {
  if (incidentAt === undefined) return undefined;
  return chosenCard(
    incidentCards(session, (uuid) => nodeLabel(tableCluster, uuid)),
    { incidentAt, cardId },
  );
}

function currentTimeRanges(
  state: AppState,
  session: Session,
  choice: Omit<Choice, "name">,
): TimeRanges {
  const times = state.slowMotion?.replay.steps.map(({ at }) => at);
  const replayed = times && {
    begin: instant(Math.min(...times)),
    end: instant(Math.max(...times)),
  };

  const election = choice.election ?? offeredElection(state);
  const heldAt = isLiveView(state, session) ? heldEnd(session, choice) : undefined;
  return timeRangesOf({
    first: state.time?.from ?? session.fullEventLog.from,
    last: session.liveTime(),
    at: heldAt ?? session.playheadTime(),
    loop: choice.marked,
    incident: replayed ?? openedCard(state, session),
    election: election && { begin: election.from, end: election.to },
    elections: sessionHistory(session).elections,
  });
}

/** Where the last 10 s of the live view end. Undefined if they follow it. */
function heldEnd(
  session: Session,
  { madeAt, hasTitle }: Omit<Choice, "name">,
): Instant | undefined {
  if (madeAt === undefined || hasTitle === true) return madeAt;

  const end = endOfRecent(madeAt, interregnumsOf(session));
  return instant(Math.min(end, session.liveTime()));
}

function interregnumsOf(session: Session): readonly Interregnum[] {
  const { cards, elections } = sessionHistory(session);
  const incidents = cards.flatMap((card) => card.incidents);
  const leaderless = incidents.filter(({ type }) => type === "leaderless");

  return [
    ...leaderless.map(({ begin, end }) => ({ begin, end })),
    ...elections.map(({ from, to }) => ({ begin: from, end: to })),
  ];
}

const nothing = (): undefined => undefined;

function isSameChoice(a: ChosenTimeRange, b: ChosenTimeRange): boolean {
  const isSame =
    a.name === b.name && a.goesOn === b.goesOn && isSameTimeRange(a.timeRange, b.timeRange);
  return isSame && a.election === b.election && a.names.join(" ") === b.names.join(" ");
}
