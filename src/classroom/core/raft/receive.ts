/** Handles a message's term (paper, section 5.1), then hands the message to the node's role. */
import { stepCandidate } from "./candidate.ts";
import {
  type NodeDraft,
  accepted,
  hasEtcdRpcs,
  isBroken,
  isEtcd,
  rejected,
  replyToAppend,
} from "./draft.ts";
import { answerVote } from "./election.ts";
import { stepFollower } from "./follower.ts";
import { stepLeader } from "./leader.ts";
import { NOBODY } from "./log/types.ts";
import { isMember } from "./membership.ts";
import { type RaftMessage, type RoleMessage, type VoteRequest, isFromLeader } from "./messages.ts";
import { becomeFollower } from "./roles.ts";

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

  if (isVoteRequest(message)) {
    answerVote(draft, message);
  } else {
    stepRole(draft, message);
  }
}

/** Hands the message to the node's role. Its term has already been handled. */
export function stepRole(draft: NodeDraft, message: RoleMessage): void {
  const { role } = draft.node;
  if (role === "leader") {
    stepLeader(draft, message);
  } else if (role === "follower") {
    stepFollower(draft, message);
  } else {
    stepCandidate(draft, message);
  }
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
  if (!hasEtcdRpcs(draft) || type === "pre-vote") {
    refuseOldTerm(draft, message);
  } else if ((type === "append-entries" || type === "heartbeat") && (checkQuorum || preVote)) {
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
  } else if (isFromLeader(message)) {
    replyToAppend(draft, message.from, rejected(draft, 0));
  }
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
