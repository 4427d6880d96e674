/** Figure 2's handlers for elections, worked out from a server's state before the step. */
import { NOBODY, type NodeId, lastIndex, lastTerm, votersOf } from "../raft/index.ts";
import { type MessageWith, indexAndTerm, voteRequestText, voteText } from "./outcome.ts";
import { RULES, compared } from "./rules.text.ts";
import {
  checkReplyTerm,
  checkRequestTerm,
  isLoneVoter,
  checkMajority,
  tryCommit,
} from "./shared-rules.ts";
import type { Walk } from "./walk.ts";

export function onElectionStart(walk: Walk): void {
  const { id, log } = walk.before;
  const term = walk.expected.currentTerm;
  const last = lastIndex(log);

  walk.act(RULES.nextTerm, true, `currentTerm ${term} → ${term + 1}`, {
    currentTerm: term + 1,
    role: "candidate",
  });

  walk.act(RULES.ownVote, true, `votedFor → ${walk.name(id)}`, { votedFor: id, votes: 1 });
  if (isLoneVoter(walk.before)) {
    countVotes(walk, new Set([id]));
    tryCommit(walk, last + 1, last + 1);
    return;
  }

  walk.act(RULES.restartTimer, true, "", { timer: "restarted" });
  const voteRequest = voteRequestText(last, lastTerm(log));
  walk.lookAt(last);
  walk.act(RULES.askForVotes, true, voteRequest, { voteRequest });
}

export function onRequestVote(walk: Walk, request: MessageWith<"lastLogTerm">): void {
  const { before, name, expected } = walk;
  const { from, lastLogIndex, lastLogTerm } = request;
  const ownTerm = lastTerm(before.log);
  const ownIndex = lastIndex(before.log);
  checkRequestTerm(walk, request);
  const isFree = expected.votedFor === NOBODY || expected.votedFor === from;
  walk.check(RULES.voteIsFree, isFree, `votedFor = ${voteText(expected.votedFor, name)}`);
  walk.lookAt(ownIndex);
  walk.check(RULES.lastTerm, lastLogTerm >= ownTerm, compared(lastLogTerm, ownTerm));
  const isAsLong = lastLogTerm === ownTerm ? lastLogIndex >= ownIndex : undefined;
  walk.check(RULES.lastIndex, isAsLong, compared(lastLogIndex, ownIndex));
  walk.act(RULES.vote, true, `votedFor → ${name(from)}`, { votedFor: from, timer: "restarted" });
  expected.reply = !walk.hasFailed;
}

export function onVoteReply(walk: Walk, reply: MessageWith<"granted">): void {
  checkReplyTerm(walk, reply, "candidate");
  walk.check(RULES.granted, reply.granted, `${reply.granted}`);
  const earlier = walk.before.votes.filter(({ granted }) => granted).map(({ node }) => node);
  countVotes(walk, new Set([...earlier, reply.from]));
}

function countVotes(walk: Walk, votes: ReadonlySet<NodeId>): void {
  const { before, expected } = walk;
  if (!walk.hasFailed) expected.votes = votes.size;
  const { holds, count } = checkMajority(before, (id) => votes.has(id));
  walk.check(RULES.elected, holds, count);
  const next = lastIndex(before.log) + 1;
  const members = [...votersOf(before.membership), ...before.membership.learners];

  walk.act(RULES.lead, true, `each nextIndex → ${next}, matchIndex → 0`, {
    role: "leader",
    nextIndex: new Map(members.map((id) => [id, next])),
    matchIndex: new Map(members.map((id) => [id, 0])),
  });

  walk.act(RULES.heartbeats, members.length > 1, "");
  const lastEntry = indexAndTerm(next, expected.currentTerm);
  walk.lookAt(next);
  walk.act(RULES.noOp, true, `entry ${lastEntry}`, { lastEntry });
}
