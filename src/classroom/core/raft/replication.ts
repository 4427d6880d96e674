/** How a leader replicates its log (paper, sections 5.3 and 7). */

import { replicatedIndex } from "./quorum.ts";
import { type NodeDraft, hasEtcdRpcs, isBroken } from "./draft.ts";
import { entriesBetween, firstIndex, lastIndex, termAt } from "./log/log.ts";
import { appendToLog } from "./membership-in-log.ts";
import { acknowledged, becomeSnapshot, isPaused, progressOf, setProgress } from "./progress.ts";
import type { LogEntry, EntryData, NodeId } from "./log/types.ts";
import type { Heartbeat } from "./messages.ts";
import type { MemberProgress } from "./node.ts";

/** Appends the leader's own entry. A leader never overwrites its log (Figure 3). */
export function appendOwn(draft: NodeDraft, data: EntryData): void {
  const { node } = draft;
  const before = isBroken(draft, "overwrites-own-log") ? node.commitIndex : lastIndex(node.log);
  const index = before + 1;
  appendToLog(draft, [{ index, term: node.term, data }]);
  const own = progressOf(node.progress, node.id);
  if (own !== undefined) setProgress(draft, acknowledged(own, index));
  advanceCommit(draft);
}

/**
 * Commits what a quorum has stored. Only entries of the leader's own term are counted; older ones
 * are committed along with them (paper, section 5.4.2). Returns true when the commit index moved.
 */
export function advanceCommit(draft: NodeDraft): boolean {
  const { node } = draft;
  const index = replicatedIndex(draft);
  if (index <= node.commitIndex) return false;
  const term = termAt(node.log, index);
  const mayCount = term === node.term || isBroken(draft, "commits-old-terms");
  if (term === undefined || !mayCount) return false;
  node.commitIndex = index;
  return true;
}

/** Sends each member the entries that it lacks, or at least the commit index. */
export function broadcastAppend(draft: NodeDraft): void {
  for (const { node, inflight } of draft.node.progress) {
    // By the paper's rules a message would repeat the entries in flight, so wait for their reply
    // unless there are new ones.
    const waits = inflight.length > 0 && !hasEtcdRpcs(draft);
    if (node !== draft.node.id) sendAppend(draft, node, waits ? "entries" : "even-if-empty");
  }
}

/** Sends the entries that the member lacks, unless paused. Returns whether it sent a message. */
export function sendAppend(
  draft: NodeDraft,
  to: NodeId,
  when: "even-if-empty" | "entries",
): boolean {
  const { log, options, progress: list } = draft.node;
  const progress = progressOf(list, to);
  if (progress === undefined || isPaused(progress, options.maxInflight)) return false;

  const { nextIndex } = progress;
  const isGone = nextIndex < firstIndex(log);
  const end = nextIndex + options.maxEntriesPerMessage - 1;
  const entries = isGone ? [] : entriesBetween(log, nextIndex, end);
  const last = entries.at(-1);
  const sentTo = hasEtcdRpcs(draft) ? 0 : (progress.inflight.at(-1) ?? 0);
  if (when === "entries" && (last === undefined || last.index <= sentTo)) return false;
  if (isGone) return sendSnapshot(draft, progress);

  draft.messages.push({
    type: "append-entries",
    from: draft.node.id,
    to,
    term: draft.node.term,
    prevLogIndex: nextIndex - 1,
    prevLogTerm: termAt(log, nextIndex - 1) ?? 0,
    entries,
    leaderCommit: draft.node.commitIndex,
  });

  if (last !== undefined) setProgress(draft, afterSending(draft, progress, last));
  return true;
}

/**
 * The member's progress after entries were sent to it. Only etcd advances `nextIndex` before the
 * reply, and only while replicating.
 */
function afterSending(draft: NodeDraft, progress: MemberProgress, last: LogEntry): MemberProgress {
  const streamed = hasEtcdRpcs(draft) ? { nextIndex: last.index + 1 } : { probeSent: true };
  const sent: MemberProgress =
    progress.state === "replicate"
      ? { ...progress, ...streamed, inflight: [...progress.inflight, last.index] }
      : { ...progress, probeSent: true };
  return isBroken(draft, "counts-sent") ? { ...sent, matchIndex: last.index } : sent;
}

/** Sends a snapshot, because the entries that the member lacks are compacted (paper, section 7). */
function sendSnapshot(draft: NodeDraft, progress: MemberProgress): boolean {
  // Snapshots are large, so they are only sent to members that answer.
  if (!progress.recentActive) return false;
  const { id, term, log } = draft.node;
  setProgress(draft, becomeSnapshot(progress, log.snapshot.index));

  draft.messages.push({
    type: "install-snapshot",
    from: id,
    to: progress.node,
    term,
    snapshot: log.snapshot,
  });

  return true;
}

/** Sends a heartbeat to all members. `context` asks them to confirm a read. */
export function broadcastHeartbeat(draft: NodeDraft, context: string): void {
  const heartbeatFor = hasEtcdRpcs(draft) ? etcdHeartbeat : emptyAppend;
  const { lease } = draft.node;
  for (const member of draft.node.progress) {
    if (member.node === draft.node.id) continue;
    const heartbeat = heartbeatFor(draft, member, context);
    draft.messages.push(lease ? { ...heartbeat, sentAt: lease.now } : heartbeat);
    if (member.probeSent && !hasEtcdRpcs(draft)) {
      setProgress(draft, { ...member, probeSent: false });
    }
  }
}

function emptyAppend({ node }: NodeDraft, member: MemberProgress, context: string): Heartbeat {
  // The terms of entries before the snapshot's last one are no longer known.
  const prevLogIndex = Math.max(member.nextIndex - 1, node.log.snapshot.index);
  return {
    type: "heartbeat",
    from: node.id,
    to: member.node,
    term: node.term,
    prevLogIndex,
    prevLogTerm: termAt(node.log, prevLogIndex) ?? 0,
    entries: [],
    leaderCommit: node.commitIndex,
    ...(context !== "" && { context }),
  };
}

function etcdHeartbeat(draft: NodeDraft, member: MemberProgress, context: string): Heartbeat {
  const { id: from, term, commitIndex } = draft.node;
  // Commit no further than the member's log is known to match: beyond that it may differ.
  const leaderCommit = isBroken(draft, "heartbeat-commits-all")
    ? commitIndex
    : Math.min(member.matchIndex, commitIndex);
  return { type: "heartbeat", from, to: member.node, term, leaderCommit, context };
}
