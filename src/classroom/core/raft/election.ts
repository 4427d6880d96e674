/** Starting elections and voting (paper, 5.2 and 5.4.1; pre-vote: dissertation, 9.6). */

import { type NodeDraft, hasEtcdRpcs, isBroken, isEtcd } from "./draft.ts";
import { isUpToDate, lastIndex, lastTerm } from "./log/log.ts";
import { isVoter, votersOf } from "./membership.ts";
import type { VoteRequest } from "./messages.ts";
import type { RaftNode } from "./node.ts";
import { type VoteResult, electionResult } from "./quorum.ts";
import {
  becomeCandidate,
  becomeLeader,
  becomePreCandidate,
  restartElectionTimer,
} from "./roles.ts";
import { NOBODY, type NodeId, type Term } from "./log/types.ts";

type ElectionKind = "pre-vote" | "election" | "transfer";

/**
 * Whether the node may become a candidate. Voters may, and so may a node whose removal is not
 * committed yet, because only its log may have that entry (dissertation, section 4.2.2). Such a
 * node does not count its own vote.
 */
export function mayStand({ membership, appliedMembership, id }: RaftNode): boolean {
  return isVoter(membership, id) || isVoter(appliedMembership, id);
}

/** Called when the election timeout runs out. */
export function startElection(draft: NodeDraft): void {
  const { node } = draft;
  if (node.role === "leader") {
    draft.refusal = "The node leads already.";
  } else if (!mayStand(node)) {
    draft.refusal = "The node is not a voter, so it cannot stand.";
  } else {
    campaign(draft, node.options.preVote ? "pre-vote" : "election");
  }
}

/** Starts an election. A node that is alone in its cluster wins at once. */
export function campaign(draft: NodeDraft, kind: ElectionKind): void {
  const { node } = draft;
  if (kind === "pre-vote") {
    becomePreCandidate(draft);
  } else {
    becomeCandidate(draft, candidateTerm(draft, kind));
  }

  if (countVote(draft, node.id, true) === "won") {
    if (kind === "pre-vote") {
      campaign(draft, "election");
    } else {
      becomeLeader(draft);
    }
    return;
  }

  for (const to of votersOf(node.membership)) {
    if (to === node.id) continue;
    draft.messages.push({
      type: kind === "pre-vote" ? "pre-vote" : "request-vote",
      from: node.id,
      to,
      // A pre-vote asks about the next term without starting it.
      term: kind === "pre-vote" ? node.term + 1 : node.term,
      lastLogIndex: lastIndex(node.log),
      lastLogTerm: lastTerm(node.log),
      transfer: kind === "transfer",
    });
  }
}

/** Each election gets a new term, in which the candidate has not voted yet. */
function candidateTerm(draft: NodeDraft, kind: ElectionKind): Term {
  const { term } = draft.node;
  const stays = isBroken(
    draft,
    kind === "transfer" ? "transfer-votes-twice" : "same-term-election",
  );
  return stays ? Math.max(1, term) : term + 1;
}

/**
 * Records a node's answer, and returns the election's result so far. In etcd a node's first answer
 * is final. By the paper a vote replaces a refusal, which may have answered an earlier request.
 */
export function countVote(draft: NodeDraft, from: NodeId, granted: boolean): VoteResult {
  const { node } = draft;
  const place = node.votes.findIndex((answer) => answer.node === from);
  const answer = { node: from, granted };
  if (place < 0) {
    node.votes = [...node.votes, answer];
  } else if (granted && !hasEtcdRpcs(draft)) {
    node.votes = node.votes.with(place, answer);
  }
  return electionResult(draft);
}

/**
 * Grants one vote per term, to a candidate whose log is at least as up-to-date. Learners vote too:
 * the candidate may know of a promotion that the learner has not received yet.
 */
export function answerVote(draft: NodeDraft, message: VoteRequest): void {
  const { node } = draft;
  const isPreVote = message.type === "pre-vote";

  // Figure 2 checks only `votedFor`. etcd also refuses once it knows the term's leader.
  const isDecided = node.leader !== NOBODY && (isPreVote || hasEtcdRpcs(draft));
  const isFree =
    node.vote === message.from ||
    (node.vote === NOBODY && !isDecided) ||
    (isPreVote && message.term > node.term) ||
    isBroken(draft, "votes-twice");

  const isGood =
    isUpToDate(node.log, message.lastLogIndex, message.lastLogTerm) ||
    isBroken(draft, "votes-for-outdated");
  const granted = isFree && isGood;

  draft.messages.push({
    type: isPreVote ? "pre-vote-reply" : "request-vote-reply",
    from: node.id,
    to: message.from,
    // A granted pre-vote echoes the request's term. The candidate might ignore our older one.
    term: granted ? message.term : node.term,
    granted,
  });

  if (!granted || isPreVote) return;
  node.vote = message.from;

  if (isEtcd(draft)) {
    node.electionElapsed = 0;
  } else {
    restartElectionTimer(draft);
  }
}
