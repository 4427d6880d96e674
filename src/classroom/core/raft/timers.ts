/** Lets time pass: elections, heartbeats and the leader's quorum check. */
import { type NodeDraft, isBroken } from "./draft.ts";
import { mayStand, startElection } from "./election.ts";
import { NOBODY } from "./log/types.ts";
import type { RaftNode } from "./node.ts";
import { progressOf } from "./progress.ts";
import { isQuorum } from "./quorum.ts";
import { newestRead } from "./reads.ts";
import { broadcastHeartbeat } from "./replication.ts";
import { becomeFollower } from "./roles.ts";

/** Ticks until the node acts by itself; Infinity when it only reacts to messages. */
export function ticksUntilDue(node: RaftNode): number {
  const { options, electionElapsed, heartbeatElapsed, electionTimeout } = node;
  if (node.role === "leader") {
    const untilCheck = options.electionTicks - electionElapsed;
    return Math.max(1, Math.min(untilCheck, options.heartbeatTicks - heartbeatElapsed));
  }
  return canTimeOut(node)
    ? Math.max(1, electionTimeout - electionElapsed)
    : Number.POSITIVE_INFINITY;
}

function canTimeOut(node: RaftNode): boolean {
  return node.options.holdsTimer !== true && mayStand(node);
}

export function tick(draft: NodeDraft, count: number): void {
  const { node } = draft;
  const due = ticksUntilDue(node);
  if (!Number.isSafeInteger(count) || count < 1 || count > due) {
    draft.refusal = `From 1 to ${due} ticks may pass at once, but not ${count}.`;
    return;
  }

  node.electionElapsed += count;
  if (node.role === "leader") {
    tickLeader(draft, count);
  } else if (canTimeOut(node) && node.electionElapsed >= node.electionTimeout) {
    node.electionElapsed = 0;
    startElection(draft);
  }
}

/** Makes the election timeout run out after this many ticks. */
export function setElectionTimer(draft: NodeDraft, ticksLeft: number): void {
  const { node } = draft;
  if (!Number.isSafeInteger(ticksLeft) || ticksLeft < 1) {
    draft.refusal = `An election timer runs for at least one tick, but not ${ticksLeft}.`;
  } else if (node.role === "leader") {
    draft.refusal = "A leader has no election timer.";
  } else {
    node.electionTimeout = node.electionElapsed + ticksLeft;
  }
}

function tickLeader(draft: NodeDraft, count: number): void {
  const { node } = draft;
  const { options } = node;
  node.heartbeatElapsed += count;
  if (node.lease) node.lease = { ...node.lease, now: node.lease.now + count };

  if (node.electionElapsed >= options.electionTicks) {
    node.electionElapsed = 0;
    if (options.checkQuorum) checkQuorum(draft);
    // The transfer has taken too long, so it is cancelled.
    node.transferee = NOBODY;
  }

  if (node.role !== "leader" || node.heartbeatElapsed < options.heartbeatTicks) return;
  node.heartbeatElapsed = 0;
  broadcastHeartbeat(draft, newestRead(draft));
}

/**
 * Steps down if no quorum has answered lately: another node may lead by now (dissertation, 6.2).
 */
function checkQuorum(draft: NodeDraft): void {
  const { node } = draft;
  const isActive = (member: number): boolean =>
    member === node.id || (progressOf(node.progress, member)?.recentActive ?? false);
  if (!isQuorum(draft, isActive) && !isBroken(draft, "lease-never-ends")) {
    becomeFollower(draft, node.term, NOBODY);
    return;
  }

  node.progress = node.progress.map((progress) => ({
    ...progress,
    recentActive: progress.node === node.id,
  }));
}
