/** Derives elections from the members' terms and votes: one vote per term (Raft, section 5.2). */
import type { EventMessage } from "#viewer/core/protocol/index.ts";
import type { ClusterFacts, MemberFacts } from "./cluster-facts.ts";
import { type Derivation, derivedEvent, membersById } from "./derived-event.ts";

interface FactsChange {
  readonly before: ReadonlyMap<string, MemberFacts>;
  readonly now: ReadonlyMap<string, MemberFacts>;
  readonly ts: number;
}

/**
 * A member that voted for itself sent a request to every voter. One that voted for another received
 * a request and granted it. Requests come before replies, and nothing is reported twice, whichever
 * member is polled first.
 */
export function deriveVotes(before: ClusterFacts, now: ClusterFacts): readonly EventMessage[] {
  const change = { before: membersById(before.members), now: membersById(now.members), ts: now.at };
  const changed = now.members.filter((member) => hasNewTermOrVote(member, change));
  if (changed.length === 0) return [];
  return [
    ...changed.flatMap((member) => requestsOf(member, change)),
    ...changed.flatMap((member) => requestTo(member, change)),
    ...changed.flatMap((member) => unnamedRequest(member, change)),
    ...changed.flatMap((member) => replyOf(member, change)),
  ];
}

function hasNewTermOrVote({ id, term, votedFor }: MemberFacts, { before }: FactsChange): boolean {
  const was = before.get(id);
  // Without earlier facts nothing can have changed.
  if (was?.term === undefined || term === undefined || term < was.term) return false;
  return term > was.term || (votedFor !== was.votedFor && votedFor !== undefined);
}

/** The term fields of a vote event. The earlier term is included, since polls may skip terms. */
function termsOf(
  { id, term }: MemberFacts,
  { before }: FactsChange,
): Readonly<Record<string, unknown>> {
  return { term, termBefore: before.get(id)?.term };
}

function voted(member: MemberFacts | undefined, term: number | undefined, id: string): boolean {
  return member !== undefined && member.term === term && member.votedFor === id;
}

const VOTER_FACTS = "the voter's term and vote";

/** Builds a vote request. `about` is the member whose facts revealed it. */
function request(
  ends: Pick<Derivation, "source" | "target" | "from">,
  about: MemberFacts,
  change: FactsChange,
): EventMessage {
  const fields = termsOf(about, change);
  return derivedEvent({ ...ends, details: "request-vote", ts: change.ts, fields });
}

/** The vote requests of a member that voted for itself, and so was a candidate. */
function requestsOf(candidate: MemberFacts, change: FactsChange): readonly EventMessage[] {
  const { id, term, votedFor } = candidate;
  if (votedFor !== id) return [];
  // The request to a member whose vote was seen earlier is already reported.
  const asked = [...change.now.values()].filter(
    (other) => other.id !== id && !other.learner && !voted(change.before.get(other.id), term, id),
  );
  const from = "the candidate's term and its vote for itself";
  return asked.map(({ id: target }) => request({ source: id, target, from }, candidate, change));
}

/** The request that this vote answers, unless it is reported with the candidate's own vote. */
function requestTo(voter: MemberFacts, change: FactsChange): readonly EventMessage[] {
  const { id, term, votedFor } = voter;
  if (votedFor === undefined || votedFor === "" || votedFor === id) return [];
  const candidate = change.before.get(votedFor);
  // `requestsOf` reports this request only if the candidate was also seen in the previous poll.
  const isReportedNow =
    candidate?.term !== undefined && voted(change.now.get(votedFor), term, votedFor);
  if (isReportedNow || voted(candidate, term, votedFor)) return [];
  return [request({ source: votedFor, target: id, from: VOTER_FACTS }, voter, change)];
}

function replyOf(voter: MemberFacts, change: FactsChange): readonly EventMessage[] {
  const { id, votedFor } = voter;
  if (votedFor === undefined || votedFor === "" || votedFor === id) return [];
  const ends = { source: id, target: votedFor, details: "request-vote-reply" };
  const fields = { ...termsOf(voter, change), voteGranted: true };
  return [derivedEvent({ ...ends, from: VOTER_FACTS, ts: change.ts, fields })];
}

/**
 * A vote request from an unknown sender, for a member whose term rose with no sign of a candidate.
 */
function unnamedRequest(member: MemberFacts, change: FactsChange): readonly EventMessage[] {
  const { id, term, votedFor } = member;
  if (votedFor !== "" || change.before.get(id)?.term === term) return [];

  const isExplained = [...change.now.values()].some(
    (other) =>
      other.term === term &&
      (other.role === "leader" || (other.votedFor !== undefined && other.votedFor !== "")),
  );
  if (isExplained) return [];

  const from = "a term that rose without a vote";
  return [request({ source: "", target: id, from }, member, change)];
}
