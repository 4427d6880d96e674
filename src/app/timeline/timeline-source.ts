/** Gives the timeline the data and the marks of the open source. */
import { type Instant, START, instant } from "../../core/base/index.ts";
import type { TimeRange } from "../../core/picture/timeline/index.ts";
import type { TimelineSource } from "./canvas/index.ts";
import {
  type Actions,
  type FormatInstant,
  type Session,
  type AppStore,
  allProblems,
  confirmedTime,
} from "../store/index.ts";
import { openedLogsOf } from "../store/opened-logs.ts";
import { cardAt } from "../incidents/cards/incident-cards.ts";
import { sessionHistory, timeRangeAround } from "../ui/session-history.ts";
import { isExpectedInTest } from "./expected-in-test.ts";

export function timelineSourceOf(
  view: AppStore,
  session: Session,
  format: FormatInstant,
): TimelineSource {
  const isPast = session.playhead !== undefined;
  return {
    marks: {
      get markers() {
        return view.getState().markers;
      },
      set markers(markers) {
        view.setState({ markers: markers.map((each) => ({ ...each, at: instant(each.at) })) });
      },
      get timeRange() {
        const { timeRange } = view.getState();
        return timeRange && { begin: timeRange.from, end: timeRange.to };
      },
      set timeRange(range) {
        view.setState({ timeRange: range && loopOf(range) });
      },
    },
    eventLog: session.fullEventLog,
    cluster: () => session.journal.observer.cluster,
    problems: () => allProblems({ session }),
    isExpected: (incident) =>
      isExpectedInTest(incident, session.testFaults ?? [], session.liveTime()),
    groups: openedLogsOf(session.name)?.overview?.timeline,
    playheadTime: () => (isPast ? session.playheadTime() : undefined),
    from: () => session.journal.segments[0]?.at ?? START,
    liveTime: () => session.liveTime(),
    confirmedTime: () => confirmedTime(session),
    end: () => view.getState().simulation?.end ?? session.liveTime(),
    hasNow: session.name.type !== "recording",
    dayShiftAt: (at) => format.dayShiftAt(at),
  };
}

export async function setLoop(actions: Actions, range: TimeRange | undefined): Promise<void> {
  const playhead = await actions.openPlayhead();
  playhead?.setLoop(range && loopOf(range));
  if (range !== undefined) playhead?.play();
}

const loopOf = ({ begin, end }: TimeRange) => ({ from: instant(begin), to: instant(end) });

/** The incident whose card is open, with a little time around it. */
export function incidentRange(session: Session, at: Instant | undefined): TimeRange | undefined {
  const group = at === undefined ? undefined : cardAt(sessionHistory(session).groups, at);
  if (group === undefined) return undefined;
  const { from: begin, to: end } = timeRangeAround(session, group);
  return { begin, end };
}
