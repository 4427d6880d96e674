/**
 * Decides whose turn it is beside the graph: the ballot table's or the log's. That depends only on
 * the drawn moment, so a paused past shows what the live page did.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import { requestsOf } from "#viewer/core/clients/index.ts";
import { isCandidate, isLeading } from "#viewer/core/cluster/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import { type AppState, type Session, situationInView } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { winsInView } from "../store/wins-in-view.ts";
import { ballotsInView, hasBallots } from "./ballots-in-view.ts";
import { placeAtStep } from "./ballots-of-step.ts";

/** With `verdicts`, the table is due but a write needs the log, so only the verdicts are added. */
export type Turn = "log" | "ballots" | "verdicts";

/** The table stays after a win for as long as the discs say “voted for”. So does a lost write's log. */
const SHORTEST_MS = 8_000;
/** It then stays until the winner's term has an entry, but no longer than this. */
const LONGEST_MS = 60_000;
/** While time runs, table and log each stay this long at least. */
export const STAY_MS = 3_000;

export function findTurn(state: AppState): Turn {
  const { session, slowMotion } = state;
  if (session === undefined || !hasBallots(state)) return "log";
  if (slowMotion !== undefined) return placeAtStep(state) === "due" ? "ballots" : "log";

  const now = session.playheadTime();
  if (isCalm(state, now)) return "log";

  const since = isVoting(state, now) ? now : findRecentWin(state, session, now);
  if (since === undefined) return "log";
  if (!session.journal.logTape.hasIndexes) return "ballots";

  const lostAt = replicatedLogOf(session).lastLostWrite(now)?.at ?? -Infinity;
  const needsLog = now - lostAt < SHORTEST_MS || hasOwnWrite(state, Math.min(since, now - STAY_MS));
  return needsLog ? "verdicts" : "ballots";
}

/** Whether somebody leads, nobody stands, and no win is recent. It takes no look at the past. */
function isCalm({ cluster }: AppState, now: Instant): boolean {
  let isLed = false;
  for (const node of cluster.nodes.values()) {
    const isNewLeader = node.role === "leader" && now - (node.changedAt ?? -Infinity) < LONGEST_MS;
    if (isNewLeader || (isCandidate(node) && !node.isInactive)) return false;
    isLed ||= isLeading(node);
  }

  return isLed;
}

/** A campaign against a leader that works doesn't count: it may go on for hours, beside the writes. */
function isVoting(state: AppState, now: Instant): boolean {
  const { leaders, partition } = situationInView(state, now);
  const isLed = partition ? partition.working !== undefined : leaders.length > 0;
  if (isLed && state.drawn?.winner === undefined) return false;

  const last = ballotsInView(state)?.rounds.at(-1);
  return last !== undefined && last.won === undefined;
}

/** The instant of the last win, while its table stays. The leader that we found has won none. */
function findRecentWin(state: AppState, session: Session, now: Instant): Instant | undefined {
  const wins = winsInView(state);
  const win = wins.at(-1);
  if (win === undefined || (wins.length === 1 && win.beganUnseen)) return undefined;

  // A log without the terms of its entries can't show that the winner has added one.
  const hasEntry =
    session.journal.logTape.hasIndexes &&
    [...state.cluster.nodes.values()].some(
      ({ raft }) => raft !== undefined && (raft.lastLogTerm ?? Infinity) >= (win.term ?? 0),
    );
  return now - win.begin < (hasEntry ? SHORTEST_MS : LONGEST_MS) ? win.begin : undefined;
}

/** Whether a write that was made with a button is not settled, or was settled since that instant. */
function hasOwnWrite({ cluster }: AppState, since: number): boolean {
  if (!originTraits(cluster.origin).isDemo) return false;

  return requestsOf(cluster).some(({ request, changedAt = -Infinity }) => {
    const { kind, background, answer, outcome } = request;
    const isOpen = answer === undefined || outcome === "uncommitted";
    return kind === "write" && !background && (isOpen || changedAt >= since);
  });
}
