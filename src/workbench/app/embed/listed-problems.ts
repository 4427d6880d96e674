/** Lists the problems that an embedded page reports to the page around it. */
import { type Instant, instant, memoizeWeak } from "#viewer/core/base/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { Incident } from "#workbench/core/history/detect/incidents/index.ts";
import {
  type EventLogHistory,
  type StreamFindings,
  streamProblems,
} from "#workbench/core/history/intake/index.ts";
import {
  type AppState,
  type Session,
  ongoingProblems,
  sessionHistory,
  sessionSetup,
} from "../store/index.ts";

/**
 * Returns the problems that are ongoing at `at`, as the `status` command would list them. That
 * includes members that are simply down.
 */
export function listedProblems(state: AppState, at: Instant): readonly Problem[] {
  const { session } = state;
  if (session?.findings?.isLeftToSource !== false || session.name.type === "simulation") {
    return ongoingProblems(state, at);
  }
  const history = sessionHistory(session);
  const all = problemsOfHistory(history.incidents, history, session, session.findings);
  const last = Math.min(at, state.lastMessageAt ?? at);
  const reported = ongoingProblems(state, at).filter(({ isObserved }) => !isObserved);
  return [...reported, ...all.filter(({ from, until = Infinity }) => from <= at && last < until)];
}

const problemsOfHistory = memoizeWeak(
  (all: readonly Incident[], history: EventLogHistory, session: Session, found: StreamFindings) => {
    const { absences, leaderships } = history;
    // An incident that is cut off was still ongoing at the last message. Extend it by 1 ms, so that
    // it counts as ongoing at that instant.
    const incidents = all.map((each) =>
      each.cutOff ? { ...each, end: instant((each.end ?? 0) + 1) } : each,
    );
    const { cluster } = session.journal.streamState;

    return streamProblems(
      found,
      { incidents, absences, leaderships },
      cluster,
      sessionSetup(session),
    );
  },
);
