/**
 * Tracks the time range that is shared. While the share panel is open, the range is marked on the
 * timeline, where its ends can be dragged. A range that ends now, such as the last 10 s, follows
 * the live view.
 */
import { useCallback, useLayoutEffect, useState } from "react";
import { instant } from "../../core/base/index.ts";
import {
  TIME_RANGE_NAMES,
  type TimeRange,
  type TimeRangeName,
  type TimeRanges,
  isSameTimeRange,
  proposedTimeRange,
  timeRangesOf,
} from "./time-range.ts";
import type { Session, AppState } from "../store/index.ts";
import { type IncidentCard, chosenCard, incidentCards } from "../incidents/cards/incident-cards.ts";
import { usePage, useSampled, useAppStore } from "../ui/page/index.ts";
import { nodeLabel } from "../ui/controls/index.ts";

export interface SharedTimeRange {
  /** The time ranges that the viewer can choose from now. */
  readonly names: readonly TimeRangeName[];
  readonly name: TimeRangeName;
  readonly timeRange: TimeRange;
  /** The time range reaches up to now, so it changes every second. */
  readonly goesOn: boolean;
  readonly choose: (name: TimeRangeName) => void;
  /** Stops a time range from following the live view, by marking it as it is now. */
  readonly hold: () => void;
}

type ChosenTimeRange = Pick<SharedTimeRange, "names" | "name" | "timeRange" | "goesOn">;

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
  // Sample once a second, because the last 10 s move on even while no message arrives.
  const chosen = useSampled(read, isSameChoice, undefined, nothing);
  const { name, timeRange, goesOn } = chosen;
  const mark = useCallback((marked: TimeRange) => setChoice({ name: "marked", marked }), []);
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
  return {
    ...chosen,
    choose: (next) => setChoice({ ...choice, name: next }),
    hold: () => {
      if (goesOn) mark(timeRange);
    },
  };
}

interface Choice {
  readonly name: TimeRangeName;
  readonly marked: TimeRange | undefined;
}

function firstChoice(state: AppState, session: Session): Choice {
  const marked = state.slowMotion ? undefined : (state.timeRange ?? state.time?.loop);
  const proposed = proposedTimeRange(currentTimeRanges(state, session, marked));
  // For log files propose everything, because usually nothing happened in their last seconds.
  const isLogged = session.name.type === "recording" && session.name.isLogged === true;
  return { name: isLogged && proposed === "recent" ? "all" : proposed, marked };
}

function chosenTimeRange(state: AppState, session: Session, choice: Choice): ChosenTimeRange {
  const timeRanges = currentTimeRanges(state, session, choice.marked);
  const { [choice.name]: timeRange } = timeRanges;
  const name = timeRange === undefined ? "recent" : choice.name;
  const isLive = state.time === undefined && session.name.type === "live";
  return {
    names: TIME_RANGE_NAMES.filter((one) => timeRanges[one] !== undefined),
    name,
    timeRange: timeRange ?? timeRanges.recent,
    goesOn: isLive && name !== "marked" && timeRange?.to === timeRanges.all.to,
  };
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
  marked: TimeRange | undefined,
): TimeRanges {
  const times = state.slowMotion?.replay.steps.map(({ at }) => at);
  const replayed = times && {
    begin: instant(Math.min(...times)),
    end: instant(Math.max(...times)),
  };
  return timeRangesOf({
    first: state.time?.from ?? session.fullEventLog.from,
    last: session.liveTime(),
    at: session.playheadTime(),
    loop: marked,
    incident: replayed ?? openedCard(state, session),
  });
}

const nothing = (): undefined => undefined;

function isSameChoice(a: ChosenTimeRange, b: ChosenTimeRange): boolean {
  const isSame =
    a.name === b.name && a.goesOn === b.goesOn && isSameTimeRange(a.timeRange, b.timeRange);
  return isSame && a.names.join(" ") === b.names.join(" ");
}
