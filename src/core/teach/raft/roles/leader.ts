/** How a leader handles messages of its term (paper, sections 5.3 and 5.4). */
import { type NodeDraft, hasEtcdRpcs, isBroken, isEtcd } from "../draft.ts";
import { lastIndex } from "../log/log.ts";
import { changeMembers, isJoint, isLearner } from "../membership.ts";
import type { AppendResult, HeartbeatReply, RoleMessage } from "../messages.ts";
import type { MemberProgress } from "../node.ts";
import {
  acknowledged,
  arrived,
  becomeProbe,
  becomeReplicate,
  isPaused,
  progressOf,
  refused,
  setProgress,
} from "../progress.ts";
import { confirmReads, read, releaseEarlyReads } from "../reads.ts";
import { advanceCommit, appendOwn, broadcastAppend, sendAppend } from "../replication.ts";
import { type EntryData, type MembershipChange, NOBODY, type NodeId } from "../types.ts";

/** Each term has only one leader, so another's messages come only with broken rules: ignored. */
export function stepLeader(draft: NodeDraft, message: RoleMessage): void {
  if (message.type === "write-request") return write(draft, message.data);
  if (message.type === "read-index") return read(draft, message);
  const progress = progressOf(draft.node.progress, message.from);
  if (progress === undefined || refusesEarlierTerm(draft, message)) return;
  if (message.type === "append-entries-reply") onAppended(draft, message, progress);
  else if (message.type === "heartbeat-reply") onHeartbeatReply(draft, message, progress);
  else if (message.type === "transfer-leadership")
    transferLeadership(draft, message.from, progress);
}

/** The answer to a request from this node's earlier leadership says nothing about this one. */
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
  // With that rule broken, a refusal counts for all that the leader had to send.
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

/** By the paper's rules a member was not told of a commit while its entries were in flight. */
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

/** Tells the new leader to start an election, once its log is complete (section 3.10). */
function sendTimeoutNow(draft: NodeDraft, to: NodeId): boolean {
  const { id: from, term, progress, log } = draft.node;
  if (progressOf(progress, to)?.matchIndex !== lastIndex(log)) return false;
  draft.messages.push({ type: "timeout-now", from, to, term });
  return true;
}

function onHeartbeatReply(draft: NodeDraft, reply: HeartbeatReply, before: MemberProgress): void {
  const { from, context = "" } = reply;
  if ("success" in reply) onAppended(draft, reply, before);
  const progress = progressOf(draft.node.progress, from) ?? before;
  if (hasEtcdRpcs(draft) || !progress.probeSent) sendAgain(draft, progress);
  // A member whose log differs has still accepted the leader.
  confirmReads(draft, from, context);
}

/** The member answers, so what it has not acknowledged may have been lost. */
function sendAgain(draft: NodeDraft, before: MemberProgress): void {
  const { options, log } = draft.node;
  let progress: MemberProgress =
    before.recentActive && !before.probeSent
      ? before
      : { ...before, recentActive: true, probeSent: false };
  const [oldest] = progress.inflight;
  const isFull = progress.inflight.length >= options.maxInflight;
  if (progress.state === "replicate" && isFull && oldest !== undefined) {
    // The replies may be lost, so one more message is allowed.
    progress = arrived(progress, oldest);
  }
  setProgress(draft, progress);
  const stored = hasEtcdRpcs(draft) ? progress.matchIndex : progress.nextIndex - 1;
  if (stored < lastIndex(log)) sendAppend(draft, progress.node, "even-if-empty");
}

function transferLeadership(draft: NodeDraft, to: NodeId, progress: MemberProgress): void {
  const { node } = draft;
  if (isLearner(node.membership, progress.node)) {
    draft.refusal = `Node ${to} is a learner and cannot lead.`;
    return;
  }
  if (node.transferee === to) return;
  node.transferee = NOBODY;
  if (to === node.id) {
    draft.refusal = "The node leads already.";
    return;
  }
  // The transfer may take one election timeout.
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

/** How a leader handles writes and membership changes (section 5.3; chapter 4). */
function write(draft: NodeDraft, data: EntryData): void {
  const { node } = draft;
  if (isEtcd(draft) && progressOf(node.progress, node.id) === undefined) {
    draft.refusal = "The leader is not a member any more and takes no writes.";
    return;
  }
  if (node.transferee !== NOBODY) {
    draft.refusal = `The leadership is going to node ${node.transferee}; try again there.`;
    return;
  }
  if (data.type === "change-members") writeChange(draft, data.change);
  else appendOwn(draft, data);
  broadcastAppend(draft);
}

function writeChange(draft: NodeDraft, change: MembershipChange): void {
  const { node } = draft;
  draft.refusal = reasonToRefuse(draft, change);
  if (draft.refusal !== undefined) {
    // As in etcd, a rejected change leaves an entry without effect.
    appendOwn(draft, { type: "no-op" });
    return;
  }
  node.pendingChangeIndex = lastIndex(node.log) + 1;
  appendOwn(draft, { type: "change-members", change });
}

/** Why the change must be rejected; undefined when it is allowed and no other is pending. */
function reasonToRefuse(draft: NodeDraft, change: MembershipChange): string | undefined {
  const { pendingChangeIndex, applied, membership } = draft.node;
  if (pendingChangeIndex > applied && !isBroken(draft, "two-changes-at-once")) {
    return `A change may be pending until entry ${pendingChangeIndex} is applied.`;
  }
  const leaves = change.changes.length === 0;
  if (isJoint(membership) && !leaves) {
    return "The membership is joint: it must be left before the next change.";
  }
  const result = changeMembers(membership, change);
  return result.ok ? undefined : result.error;
}
