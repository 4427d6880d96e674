/** How a follower handles messages of its term (paper, section 5.2 to 5.4 and 7). */
import {
  type NodeDraft,
  accepted,
  commitTo,
  hasEtcdRpcs,
  isBroken,
  rejected,
  replyToAppend,
} from "./draft.ts";
import { campaign } from "./election.ts";
import { firstMissing, lastIndex, termAt } from "./log/log.ts";
import { NOBODY } from "./log/types.ts";
import { appendToLog } from "./membership-in-log.ts";
import { isVoter } from "./membership.ts";
import {
  type AppendArguments,
  type AppendResult,
  type Heartbeat,
  type LeaderMessage,
  type LeaderRequest,
  type RoleMessage,
  isForLeader,
  isFromLeader,
} from "./messages.ts";
import { installSnapshot } from "./snapshots.ts";

/** Handles a message as a follower. Replies to its earlier candidacy or leadership are ignored. */
export function stepFollower(draft: NodeDraft, message: RoleMessage): void {
  const { node } = draft;
  if (isFromLeader(message)) {
    node.electionElapsed = 0;
    node.leader = message.from;
    followLeader(draft, message);
  } else if (isForLeader(message)) {
    forwardToLeader(draft, message);
  } else if (message.type === "read-index-reply") {
    draft.reads.push({ context: message.context, index: message.index });
  } else if (message.type === "timeout-now" && isVoter(node.membership, node.id)) {
    // Skip the pre-vote, because the leader itself wants this election (dissertation, 3.10).
    campaign(draft, "transfer");
  }
}

/** Handles a message from the leader of this term. */
export function followLeader(draft: NodeDraft, message: LeaderMessage): void {
  if (message.type === "install-snapshot") {
    installSnapshot(draft, message);
  } else if (message.type === "heartbeat") {
    answerHeartbeat(draft, message);
  } else {
    replyToAppend(draft, message.from, appendEntries(draft, message));
  }
}

/**
 * Forwards a request to the leader in this node's own name. As in etcd 3.4, a node that forwards a
 * leadership transfer proposes itself.
 */
function forwardToLeader(draft: NodeDraft, message: LeaderRequest): void {
  const { id: from, leader: to, term, options } = draft.node;
  if (to === NOBODY) {
    draft.refusal = "The node knows of no leader.";
  } else if (message.type === "write-request" && options.disableProposalForwarding) {
    draft.refusal = "The node does not pass writes on; ask the leader.";
  } else if (message.type === "transfer-leadership") {
    draft.messages.push({ ...message, from, to, term });
  } else {
    draft.messages.push({ ...message, from, to, term: 0 });
  }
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
  } else if (commitTo(draft, leaderCommit)) {
    draft.messages.push({ ...reply, ...read });
  }
}
