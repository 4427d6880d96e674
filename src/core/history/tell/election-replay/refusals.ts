/** Says why a voter refused a candidate, where the stream shows it. */
import type { Cluster } from "../../../stream/cluster/index.ts";
import { type LogPosition, habitsOf, isBehind } from "../../../stream/protocol/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import { type Campaign, type VoteAnswer, isSurelyAnswerTo } from "./campaigns.ts";
import type { StepDraft } from "./causal-order.ts";
import type { Refusal, ReplayStep } from "./replay.ts";

/**
 * Explanations of pfsd's refusals. They name the difference, or students would learn it as Raft.
 */
export const PFSD_FOLLOWERS =
  "Unlike in the Raft paper, a pfsd follower refuses until it times out itself.";
export const PFSD_LEADERS =
  "Unlike in the Raft paper, only a candidate votes in pfsd: a leader refuses, and stays.";

/** Whom a voter has chosen in the campaign's term, and the last entry of its log. */
interface KnownVoter {
  readonly votedFor: string | undefined;
  readonly log: LogPosition | undefined;
}

/** What the steps so far have shown. */
interface KnownState {
  readonly cluster: Cluster;
  readonly logs: ReadonlyMap<string, LogPosition | undefined>;
  votedFor(voter: string, term: number): string | undefined;
}

/** Whether the voter's `log` is more up to date than that of the candidate of `term`. */
export function hasNewerLog(
  { request }: VoteAnswer,
  term: number,
  log: LogPosition | undefined,
): log is LogPosition {
  const theirs = request?.lastLog;
  return theirs !== undefined && log !== undefined && log.term < term && isBehind(theirs, log);
}

/** Why a voter refused. The reasons are tried in the order in which a voter checks a request. */
function findRefusal(
  { reply, request }: VoteAnswer,
  campaign: Campaign,
  { votedFor, log: its }: KnownVoter,
  nameOf: NameOfUuid,
): Refusal | undefined {
  const { node: candidate, term, isPreVote } = campaign;
  if (term === undefined) return undefined;
  const { record, source: voter, term: own = term } = reply;
  const answer = { record, voter, candidate, term, voterTerm: own };

  // A reply in another term may just as well answer a request of that term.
  if (own !== term && !isSurelyAnswerTo({ reply, request }, campaign)) return undefined;

  if (own > term) {
    const text = `already in term ${own}`;
    const clause = `is ${text}, and the request is for term ${term}`;
    return { ...answer, reason: "later term", text, clause };
  }

  if (own < term && !isPreVote) {
    const text = `stays in term ${own}`;
    const clause = `${text}, and does not join term ${term}`;
    return { ...answer, reason: "earlier term", text, clause };
  }

  const chosen = own === term ? (votedFor ?? candidate) : candidate;
  if (chosen !== candidate) {
    const text = `voted for ${chosen === voter ? "itself" : nameOf(chosen)}`;
    const clause = `has already ${text} in term ${term}`;
    return { ...answer, reason: "voted", chosen, text, clause };
  }

  const theirs = request?.lastLog;
  if (theirs === undefined || !hasNewerLog({ reply, request }, term, its)) return undefined;

  const [text, detail] =
    its.term > theirs.term
      ? ["has a newer log", `its last entry is of term ${its.term}, not ${theirs.term}`]
      : ["has a longer log", `up to entry ${its.index}, not ${theirs.index}`];
  return { ...answer, reason: "log", text, clause: `${text}: ${detail}` };
}

/** The refusals of a step whose reasons the steps so far show. Call it after the step is applied. */
export function refusalsOf(
  { kind, campaign, answers }: StepDraft,
  { state, nameOf }: { readonly state: KnownState; readonly nameOf: NameOfUuid },
): readonly Refusal[] {
  if (kind !== "answer" || campaign === undefined) return [];
  const { nodes, origin } = state.cluster;

  return answers.flatMap((answer) => {
    const { source, vote } = answer.reply;
    const votedFor = state.votedFor(source, campaign.term ?? 0);
    const voter = { votedFor, log: state.logs.get(source) };
    const refusal = vote === "refused" ? findRefusal(answer, campaign, voter, nameOf) : undefined;
    if (refusal?.reason !== "earlier term" || !habitsOf(origin).votesOnlyAsCandidate) {
      return refusal ?? [];
    }

    const isLeader = nodes.get(source)?.role === "leader";
    return { ...refusal, text: isLeader ? "pfsd: leaders don’t vote" : "pfsd: hadn’t timed out" };
  });
}

/** The refusal to write at each voter in a step: the last of those that the step draws. */
export function drawnRefusals(step: ReplayStep): readonly Refusal[] {
  const drawn = new Set(step.messages.map(({ record }) => record));
  const refusals = (step.parts ?? [step])
    .flatMap((part) => part.refusals ?? [])
    .filter(({ record }) => drawn.has(record));
  return [...new Map(refusals.map((each) => [each.voter, each])).values()];
}
