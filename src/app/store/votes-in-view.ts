/** Counts the votes at the instant in view, once for the graph, the summary and saved images. */
import { memoizeWeak } from "../../core/base/index.ts";
import {
  LiveVoteCounter,
  type LiveVotes,
  NO_VOTES,
} from "../../core/history/tell/election-replay/index.ts";
import { CIRCLE_LIMIT } from "../../core/picture/layout/index.ts";
import type { EventLog } from "../../core/stream/event-log/index.ts";
import type { AppState } from "./app-store.ts";

const counterOf = memoizeWeak((eventLog: EventLog) => new LiveVoteCounter(eventLog));

/** Roles that are only last known get no tally, and a crowd has no room for one. */
export function votesInView({ session, cluster, greyed, isLastKnown }: AppState): LiveVotes {
  if (session === undefined || greyed || isLastKnown || cluster.nodes.size > CIRCLE_LIMIT)
    return NO_VOTES;
  return counterOf(session.eventLog).at(cluster, session.playheadTime());
}
