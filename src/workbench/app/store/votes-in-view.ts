/** Counts the votes at the instant in view, once for the graph, the summary and saved images. */
import { type Instant, instant, memoizeWeak } from "#viewer/core/base/index.ts";
import {
  LiveVoteCounter,
  type LiveVotes,
  NO_VOTES,
  type RoundFailure,
  type RoundScope,
} from "#workbench/core/history/tell/election-replay/index.ts";
import { CIRCLE_LIMIT } from "#viewer/core/picture/layout/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import type { AppState } from "./app-store.ts";
import { castVotesOf } from "./cast-votes.ts";
import type { Session } from "./session.ts";

const counterOf = memoizeWeak((eventLog: EventLog) => new LiveVoteCounter(eventLog));

export function votesInView(state: AppState): LiveVotes {
  const { session, cluster, drawn } = state;
  if (session === undefined || !isCounted(state)) return NO_VOTES;

  const { eventLog, fullEventLog } = session;
  const cast = drawn ? castVotesOf(drawn, fullEventLog) : [];
  const sent = cast.filter(({ record }) => record >= eventLog.next);
  return counterOf(eventLog).at(cluster, newestTime(session, session.playheadTime()), sent);
}

/**
 * The instant up to which the picture may show roles and votes. A drawn moment may end among the
 * messages of one instant, and is then dated just before it.
 */
export function newestTime({ eventLog }: Session, now: Instant): Instant {
  return instant(Math.max(now, eventLog.lastAt));
}

/** Why the rounds of voting in this scope have failed. */
export function failureInView(state: AppState, scope: RoundScope): RoundFailure | undefined {
  const { session, cluster } = state;
  if (session === undefined || !isCounted(state)) return undefined;
  return counterOf(session.eventLog).failureAt(cluster, session.playheadTime(), scope);
}

/** Roles that are only last known get no tally, and a crowd has no room for one. */
function isCounted({ cluster, greyed, isLastKnown }: AppState): boolean {
  return !greyed && !isLastKnown && cluster.nodes.size <= CIRCLE_LIMIT;
}
