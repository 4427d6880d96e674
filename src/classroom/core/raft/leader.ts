/** How a leader handles messages of its term (paper, sections 5.3 and 5.4). */
import { type NodeDraft, hasEtcdRpcs, isBroken } from "./draft.ts";
import { extendLease } from "./lease.ts";
import { lastIndex } from "./log/log.ts";
import { NOBODY, type NodeId } from "./log/types.ts";
import { hasLearner } from "./membership.ts";
import type { AppendResult, HeartbeatReply, RoleMessage } from "./messages.ts";
import type { MemberProgress } from "./node.ts";
import {
  acknowledged,
  arrived,
  becomeProbe,
  becomeReplicate,
  isPaused,
  progressOf,
  refused,
  setProgress,
} from "./progress.ts";
import { confirmReads, handleRead, releaseEarlyReads } from "./reads.ts";
import { advanceCommit, broadcastAppend, sendAppend } from "./replication.ts";
import { handleWrite } from "./writes.ts";

/** Handles a message as the leader. It ignores a second leader, which only a fault can produce. */
export function stepLeader(draft: NodeDraft, message: RoleMessage): void {
  if (message.type === "write-request") return handleWrite(draft, message.data);
  if (message.type === "read-index") return handleRead(draft, message);

  const progress = progressOf(draft.node.progress, message.from);
  if (progress === undefined || refusesEarlierTerm(draft, message)) return;

  if (message.type === "append-entries-reply") {
    onAppended(draft, message, progress);
  } else if (message.type === "heartbeat-reply") {
    onHeartbeatReply(draft, message, progress);
  } else if (message.type === "transfer-leadership") {
    transferLeadership(draft, message.from, progress);
  }
}

/** Whether the message refuses a request from an earlier term, which says nothing about the log. */
function refusesEarlierTerm(draft: NodeDraft, message: RoleMessage): boolean {
  return "success" in message && !message.success && message.index === 0 && !hasEtcdRpcs(draft);
}

function onAppended(draft: NodeDraft, message: AppendResult, before: MemberProgress): void {
  const { node } = draft;
  const progress = before.recentActive ? before : { ...before, recentActive: true };
  const { node: from } = before;
  if (!message.success && !isBroken(draft, "counts-refused-appends")) {
    const back = refused(draft, progress, message.index, message.lastLogIndex);
    setProgress(draft, back ?? progress);
    if (back !== undefined) sendAppend(draft, from, "even-if-empty");
    return;
  }

  // With "counts-refused-appends", a refusal is taken to acknowledge the leader's whole log.
  const index = message.success || hasEtcdRpcs(draft) ? message.index : lastIndex(node.log);
  const wasPaused = isPaused(progress, node.options.maxInflight);
  const updated = acknowledged(progress, index);
  setProgress(draft, updated);
  const isKnown = hasEtcdRpcs(draft) ? index <= progress.matchIndex : updated === progress;
  if (isKnown) return;

  setProgress(draft, afterAcknowledgement(updated, index));
  if (advanceCommit(draft)) {
    releaseEarlyReads(draft);
    broadcastAppend(draft);
  } else if (wasPaused || awaitsCommit(draft, progress, index)) {
    // The member may have missed the commit index.
    sendAppend(draft, from, "even-if-empty");
  }

  let more = true;
  while (more) more = sendAppend(draft, from, "entries");
  if (from === node.transferee) sendTimeoutNow(draft, from);
}

/** Whether the member missed a commit index that was held back while entries were in flight. */
function awaitsCommit(draft: NodeDraft, before: MemberProgress, index: number): boolean {
  const isLast = index >= (before.inflight.at(-1) ?? 0);
  return isLast && before.matchIndex < draft.node.commitIndex && !hasEtcdRpcs(draft);
}

/** The member's position is now known, so messages can be streamed. */
function afterAcknowledgement(progress: MemberProgress, index: number): MemberProgress {
  if (progress.state === "replicate") return arrived(progress, index);
  if (progress.state === "probe") return becomeReplicate(progress);
  const isRestored = progress.matchIndex >= progress.pendingSnapshot;
  return isRestored ? becomeReplicate(progress) : progress;
}

/**
 * Tells the transfer's target to start an election, if its log is complete (dissertation, 3.10).
 */
function sendTimeoutNow(draft: NodeDraft, to: NodeId): boolean {
  const { id: from, term, progress, log } = draft.node;
  if (progressOf(progress, to)?.matchIndex !== lastIndex(log)) return false;
  // Give up the lease: the message may start an election at any later time.
  draft.node.lease = undefined;
  draft.messages.push({ type: "timeout-now", from, to, term });
  return true;
}

function onHeartbeatReply(draft: NodeDraft, reply: HeartbeatReply, before: MemberProgress): void {
  const { from, context = "" } = reply;
  if ("success" in reply) onAppended(draft, reply, before);
  const progress = progressOf(draft.node.progress, from) ?? before;
  if (hasEtcdRpcs(draft) || !progress.probeSent) sendAgain(draft, progress);
  // Even a refusal for a mismatched log shows that the member accepts this leader.
  extendLease(draft, reply);
  confirmReads(draft, from, context);
}

/** Resends unacknowledged entries to a member that answers heartbeats, in case they were lost. */
function sendAgain(draft: NodeDraft, before: MemberProgress): void {
  const { options, log } = draft.node;
  let progress: MemberProgress =
    before.recentActive && !before.probeSent
      ? before
      : { ...before, recentActive: true, probeSent: false };

  const [oldest] = progress.inflight;
  const isFull = progress.inflight.length >= options.maxInflight;
  if (progress.state === "replicate" && isFull && oldest !== undefined) {
    // The window is full, but its replies may have been lost. Make room for one more message.
    progress = arrived(progress, oldest);
  }

  setProgress(draft, progress);
  const stored = hasEtcdRpcs(draft) ? progress.matchIndex : progress.nextIndex - 1;
  if (stored < lastIndex(log)) sendAppend(draft, progress.node, "even-if-empty");
}

function transferLeadership(draft: NodeDraft, to: NodeId, progress: MemberProgress): void {
  const { node } = draft;
  if (hasLearner(node.membership, progress.node)) {
    draft.refusal = `Node ${to} is a learner and cannot lead.`;
    return;
  }

  if (node.transferee === to) return;
  node.transferee = NOBODY;

  if (to === node.id) {
    draft.refusal = "The node leads already.";
    return;
  }

  // Restart the timer, which cancels the transfer after one election timeout.
  node.electionElapsed = 0;
  node.transferee = to;
  if (!sendTimeoutNow(draft, to)) sendAppend(draft, to, "even-if-empty");
}

/** The network reports that the last message to that member was lost. */
export function onUnreachable(draft: NodeDraft, member: NodeId): void {
  const progress = progressOf(draft.node.progress, member);
  if (progress?.state === "replicate") setProgress(draft, becomeProbe(progress));
}

/** Reports whether a snapshot arrived. In both cases the next heartbeat probes the member. */
export function onSnapshotReport(draft: NodeDraft, member: NodeId, succeeded: boolean): void {
  const progress = progressOf(draft.node.progress, member);
  if (progress?.state !== "snapshot") return;
  const reported = succeeded ? progress : { ...progress, pendingSnapshot: 0 };
  setProgress(draft, { ...becomeProbe(reported), probeSent: true });
}
