/** Handles a message's term (paper, section 5.1), then hands the message to the node's role. */
import {
  type NodeDraft,
  accepted,
  commitTo,
  hasEtcdRpcs,
  isBroken,
  isEtcd,
  rejected,
  replyToAppend,
} from "./draft.ts";
import { answerVote, campaign, countVote } from "./election.ts";
import { extendLease } from "./lease.ts";
import { firstMissing, lastIndex, termAt } from "./log/log.ts";
import { appendToLog } from "./membership-in-log.ts";
import { installSnapshot } from "./apply.ts";
import { hasLearner, isMember, isVoter } from "./membership.ts";
import {
  type AppendArguments,
  type AppendResult,
  type Heartbeat,
  type HeartbeatReply,
  type LeaderMessage,
  type LeaderRequest,
  type RaftMessage,
  type RoleMessage,
  type VoteReply,
  type VoteRequest,
  isForLeader,
  isFromLeader,
} from "./messages.ts";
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
import { becomeFollower, becomeLeader } from "./roles.ts";
import { NOBODY, type NodeId } from "./log/types.ts";
import { handleWrite } from "./writes.ts";

export function receive(draft: NodeDraft, message: RaftMessage): void {
  const { node } = draft;
  const bringsTerm = message.term > node.term && !hasEtcdRpcs(draft);
  if (isReply(message) && !bringsTerm && !isMember(node.membership, message.from)) {
    draft.refusal = `The reply is from node ${message.from}, which is not a member.`;
    return;
  }
  // Term 0 marks a forwarded client request, which belongs to no term.
  if (message.term > node.term) {
    if (!enterHigherTerm(draft, message)) return;
  } else if (message.term < node.term && message.term !== 0) {
    if (!answerLowerTerm(draft, message)) return;
  }
  if (isVoteRequest(message)) answerVote(draft, message);
  else stepRole(draft, message);
}

/** Hands the message to the node's role. Its term has already been handled. */
export function stepRole(draft: NodeDraft, message: RoleMessage): void {
  const { role } = draft.node;
  if (role === "leader") stepLeader(draft, message);
  else if (role === "follower") stepFollower(draft, message);
  else stepCandidate(draft, message);
}

/** Handles a message's higher term. Returns false if the message is to be ignored. */
function enterHigherTerm(draft: NodeDraft, message: RaftMessage): boolean {
  const { node } = draft;
  // A node with a live leader ignores candidates, except in a leadership transfer (section 4.2.3).
  if (isVoteRequest(message) && !message.transfer && hearsLeader(draft, message)) return false;
  // A pre-vote and its positive reply carry a term that has not started yet.
  if (message.type === "pre-vote") return true;
  if (message.type === "pre-vote-reply" && message.granted) return true;
  if (node.role === "leader" && isBroken(draft, "keeps-leading")) {
    node.term = message.term;
    node.vote = NOBODY;
    return true;
  }
  becomeFollower(draft, message.term, isFromLeader(message) ? message.from : NOBODY);
  return true;
}

/**
 * Whether recent contact with a leader makes the node ignore this vote request. That applies with
 * CheckQuorum, and outside etcd also to every pre-vote (dissertation, section 9.6).
 */
function hearsLeader(draft: NodeDraft, { type }: VoteRequest): boolean {
  const { node } = draft;
  const { checkQuorum, electionTicks } = node.options;
  const isBlocking = checkQuorum || (type === "pre-vote" && !isEtcd(draft));
  return isBlocking && node.leader !== NOBODY && node.electionElapsed < electionTicks;
}

/** Rejects a message of an older term. Returns true if a switched-off rule lets it through. */
function answerLowerTerm(draft: NodeDraft, message: RaftMessage): boolean {
  if (message.type === "append-entries" && isBroken(draft, "accepts-old-terms")) return true;
  if (message.type === "request-vote-reply" && isBroken(draft, "counts-old-votes")) return true;
  const { type } = message;
  const { checkQuorum, preVote } = draft.node.options;
  if (!hasEtcdRpcs(draft) || type === "pre-vote") refuseOldTerm(draft, message);
  else if ((type === "append-entries" || type === "heartbeat") && (checkQuorum || preVote)) {
    // etcd replies only with these options, as the old leader might not learn the term otherwise.
    replyToAppend(draft, message.from, accepted(0));
  }
  return false;
}

/** Refuses a request of an older term with the current term (Figures 2 and 13). Ignores replies. */
function refuseOldTerm(draft: NodeDraft, message: RaftMessage): void {
  const envelope = { from: draft.node.id, to: message.from, term: draft.node.term };
  if (isVoteRequest(message)) {
    draft.messages.push({ type: `${message.type}-reply`, ...envelope, granted: false });
  } else if (message.type === "heartbeat") {
    draft.messages.push({ type: "heartbeat-reply", ...envelope, ...rejected(draft, 0) });
  } else if (isFromLeader(message)) replyToAppend(draft, message.from, rejected(draft, 0));
}

function isVoteRequest(message: RaftMessage): message is VoteRequest {
  return message.type === "request-vote" || message.type === "pre-vote";
}

function isReply({ type }: RaftMessage): boolean {
  return (
    type === "append-entries-reply" ||
    type === "heartbeat-reply" ||
    type === "request-vote-reply" ||
    type === "pre-vote-reply"
  );
}

// How a follower handles messages of its term (paper, section 5.2 to 5.4 and 7).

/** Handles a message as a follower. Replies to its earlier candidacy or leadership are ignored. */
function stepFollower(draft: NodeDraft, message: RoleMessage): void {
  const { node } = draft;
  if (isFromLeader(message)) {
    node.electionElapsed = 0;
    node.leader = message.from;
    followLeader(draft, message);
  } else if (isForLeader(message)) forwardToLeader(draft, message);
  else if (message.type === "read-index-reply") {
    draft.reads.push({ context: message.context, index: message.index });
  } else if (message.type === "timeout-now" && isVoter(node.membership, node.id)) {
    // Skip the pre-vote, because the leader itself wants this election (dissertation, 3.10).
    campaign(draft, "transfer");
  }
}

/** Handles a message from the leader of this term. */
function followLeader(draft: NodeDraft, message: LeaderMessage): void {
  if (message.type === "install-snapshot") installSnapshot(draft, message);
  else if (message.type === "heartbeat") answerHeartbeat(draft, message);
  else replyToAppend(draft, message.from, appendEntries(draft, message));
}

/**
 * Forwards a request to the leader in this node's own name. As in etcd 3.4, a node that forwards a
 * leadership transfer proposes itself.
 */
function forwardToLeader(draft: NodeDraft, message: LeaderRequest): void {
  const { id: from, leader: to, term, options } = draft.node;
  if (to === NOBODY) draft.refusal = "The node knows of no leader.";
  else if (message.type === "write-request" && options.disableProposalForwarding) {
    draft.refusal = "The node does not pass writes on; ask the leader.";
  } else if (message.type === "transfer-leadership")
    draft.messages.push({ ...message, from, to, term });
  else draft.messages.push({ ...message, from, to, term: 0 });
}

function appendEntries(draft: NodeDraft, message: AppendArguments): AppendResult {
  const { log, commitIndex } = draft.node;
  const { prevLogIndex, prevLogTerm, leaderCommit } = message;
  if (prevLogIndex < commitIndex && hasEtcdRpcs(draft)) return accepted(commitIndex);
  // Entries that the snapshot covers are committed, so they match the leader's without a check.
  const compacted = log.snapshot.index - prevLogIndex;
  const agrees =
    compacted > 0 ||
    termAt(log, prevLogIndex) === prevLogTerm ||
    isBroken(draft, "skips-consistency-check");
  if (prevLogIndex > lastIndex(log) || !agrees) return rejected(draft, prevLogIndex);
  const entries = compacted > 0 ? message.entries.slice(compacted) : message.entries;
  // Cut the log only at a conflict: a delayed message must not delete entries that came after it.
  const missing = isBroken(draft, "truncates-at-first") ? entries[0] : firstMissing(log, entries);
  if (missing !== undefined) {
    appendToLog(draft, message.entries.slice(missing.index - prevLogIndex - 1));
  }
  const lastNew = prevLogIndex + message.entries.length;
  // Commit no further than this message reaches: later entries may differ from the leader's.
  const committed = isBroken(draft, "commits-on-receipt") ? lastNew : leaderCommit;
  commitTo(draft, Math.min(committed, lastNew));
  return accepted(lastNew);
}

function answerHeartbeat(draft: NodeDraft, message: Heartbeat): void {
  const { id: from, term, log } = draft.node;
  const { from: to, leaderCommit, context, sentAt } = message;
  const time = sentAt === undefined ? undefined : { sentAt };
  const reply = { type: "heartbeat-reply", from, to, term, ...time } as const;
  const read = context === undefined ? undefined : { context };
  if ("prevLogIndex" in message) {
    if (isBroken(draft, "heartbeat-commits-all")) {
      commitTo(draft, Math.min(leaderCommit, lastIndex(log)));
    }
    draft.messages.push({ ...reply, ...appendEntries(draft, message), ...read });
  } else if (commitTo(draft, leaderCommit)) draft.messages.push({ ...reply, ...read });
}

// How a candidate or pre-candidate handles messages of its term (paper, section 5.2).

function stepCandidate(draft: NodeDraft, message: RoleMessage): void {
  const { role, term } = draft.node;
  // A candidate counts only votes, and a pre-candidate only pre-votes. Other replies are outdated.
  const awaited = role === "pre-candidate" ? "pre-vote-reply" : "request-vote-reply";
  if (message.type === awaited) onVoteReply(draft, message);
  else if (isFromLeader(message)) {
    // Another node has won this term.
    becomeFollower(draft, term, message.from);
    followLeader(draft, message);
  } else if (isForLeader(message)) {
    draft.refusal = "There is no leader: the node stands for election itself.";
  }
}

function onVoteReply(draft: NodeDraft, message: VoteReply): void {
  const { node } = draft;
  const granted = message.granted || isBroken(draft, "counts-refused-votes");
  const result = countVote(draft, message.from, granted);
  if (result === "won") {
    if (node.role === "pre-candidate" && !isBroken(draft, "pre-vote-elects")) {
      campaign(draft, "election");
    } else {
      becomeLeader(draft);
      broadcastAppend(draft);
    }
  } else if (result === "lost" && isEtcd(draft)) {
    // Only etcd gives up here. By the paper a candidate waits for its timer or a leader (5.2).
    becomeFollower(draft, node.term, NOBODY);
  }
}

// How a leader handles messages of its term (paper, sections 5.3 and 5.4).

/** Handles a message as the leader. It ignores a second leader, which only a fault can produce. */
function stepLeader(draft: NodeDraft, message: RoleMessage): void {
  if (message.type === "write-request") return handleWrite(draft, message.data);
  if (message.type === "read-index") return handleRead(draft, message);
  const progress = progressOf(draft.node.progress, message.from);
  if (progress === undefined || refusesEarlierTerm(draft, message)) return;
  if (message.type === "append-entries-reply") onAppended(draft, message, progress);
  else if (message.type === "heartbeat-reply") onHeartbeatReply(draft, message, progress);
  else if (message.type === "transfer-leadership")
    transferLeadership(draft, message.from, progress);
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
