/** One step of a node: takes an input and returns the next state with its output. */
import { type NodeDraft, closeNodeDraft, isBroken, openNodeDraft } from "./draft.ts";
import { mayStand, startElection } from "./election.ts";
import type { StepInput, StepOutput } from "./inputs.ts";
import { applyCommitted, compact } from "./apply.ts";
import { type Disk, emptyDisk } from "./log/disk.ts";
import { type Log, lastIndex } from "./log/log.ts";
import { adoptLatestMembership } from "./membership-in-log.ts";
import type { RaftNode } from "./node.ts";
import type { RaftOptions } from "./options.ts";
import { progressOf } from "./progress.ts";
import { isQuorum } from "./quorum.ts";
import { newestRead } from "./reads.ts";
import { onSnapshotReport, onUnreachable, receive, stepRole } from "./receive.ts";
import { broadcastHeartbeat } from "./replication.ts";
import { becomeFollower, restartElectionTimer } from "./roles.ts";
import { type EntryData, type Membership, NOBODY } from "./log/types.ts";

/**
 * Pure: the same node and input give the same output, and the node is not changed. `write` must be
 * on disk before any message is sent; `committed` goes to the state machine.
 */
export function step(node: RaftNode, input: StepInput): StepOutput {
  const draft = openNodeDraft(node);
  takeInput(draft, input);
  applyCommitted(draft);
  return closeNodeDraft(draft, node);
}

export function takeInput(draft: NodeDraft, input: StepInput): void {
  // A client's request is handled like the same request from another node, but belongs to no term.
  const { id: to } = draft.node;
  const propose = (data: EntryData): void =>
    stepRole(draft, { type: "write-request", from: to, to, term: 0, data });
  switch (input.type) {
    case "message":
      return receive(draft, input.message);
    case "tick":
      return tick(draft, input.count);
    case "campaign":
      return startElection(draft);
    case "propose":
      return propose({ type: "normal", value: input.value });
    case "change-members":
      return propose({ type: "change-members", change: input.change });
    case "transfer-leadership":
      return stepRole(draft, { type: "transfer-leadership", from: input.transferee, to, term: 0 });
    case "read":
      return read(draft, input.context);
    case "compact":
      return compact(draft, input.index, input.data);
    case "report-unreachable":
      return onUnreachable(draft, input.node);
    case "report-snapshot":
      return onSnapshotReport(draft, input.node, input.succeeded);
    case "set-election-timer":
      return setElectionTimer(draft, input.ticksLeft);
  }
}

function read(draft: NodeDraft, context: string): void {
  if (context === "") draft.refusal = "A read needs a name, by which its answer is known.";
  else stepRole(draft, { type: "read-index", from: NOBODY, to: draft.node.id, term: 0, context });
}

// Starts a node: for the first time, or again from its disk after a crash.

/** A node of a new cluster with this membership. */
export function startNode(options: RaftOptions, membership: Membership): RaftNode {
  return restartNode(options, emptyDisk(membership)).node;
}

/**
 * Starts a node from its disk. The state machine must be restored from the snapshot; committed
 * entries after it are applied again.
 */
export function restartNode(options: RaftOptions, disk: Disk): StepOutput {
  const { snapshot, term, vote, commitIndex } = disk;
  const isForgetful = options.broken.includes("forgets-tail");
  const entries = isForgetful ? disk.entries.slice(0, -1) : disk.entries;
  const log: Log = { snapshot, entries };
  const last = lastIndex(log);
  const before: RaftNode = {
    id: options.id,
    options,
    role: "follower",
    term,
    vote,
    leader: NOBODY,
    log,
    // Only etcd stores the commit index. Cap it, since a switched-off rule may have lost entries.
    commitIndex: Math.max(snapshot.index, Math.min(commitIndex, last)),
    applied: snapshot.index,
    membership: snapshot.membership,
    appliedMembership: snapshot.membership,
    progress: [],
    votes: [],
    transferee: NOBODY,
    pendingChangeIndex: 0,
    electionElapsed: 0,
    heartbeatElapsed: 0,
    electionTimeout: options.electionTicks,
    random: options.seed,
    earlyReads: [],
    pendingReads: [],
    writtenTo: last,
  };
  const draft = openNodeDraft(before);
  restartElectionTimer(draft);
  adoptLatestMembership(draft);
  if (snapshot.index > 0) draft.restore = snapshot;
  applyCommitted(draft);
  return closeNodeDraft(draft, before);
}

// Lets time pass: elections, heartbeats and the leader's quorum check.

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

function tick(draft: NodeDraft, count: number): void {
  const { node } = draft;
  const due = ticksUntilDue(node);
  if (!Number.isSafeInteger(count) || count < 1 || count > due) {
    draft.refusal = `From 1 to ${due} ticks may pass at once, but not ${count}.`;
    return;
  }
  node.electionElapsed += count;
  if (node.role === "leader") tickLeader(draft, count);
  else if (canTimeOut(node) && node.electionElapsed >= node.electionTimeout) {
    node.electionElapsed = 0;
    startElection(draft);
  }
}

/** Makes the election timeout run out after this many ticks. */
function setElectionTimer(draft: NodeDraft, ticksLeft: number): void {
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
