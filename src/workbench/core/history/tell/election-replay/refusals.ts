/** Says why a voter refused a candidate, where the stream shows it. */
import { type LogPosition, isBehind } from "#viewer/core/protocol/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import { type Campaign, type VoteAnswer, isSurelyAnswerTo } from "./campaigns.ts";
import type { StepDraft } from "./causal-order.ts";
import type { Refusal } from "./replay.ts";

/**
 * Explanations of pfsd's refusals. They name the difference, or students would learn it as Raft.
 */
export const PFSD_FOLLOWERS = "Unlike Raft’s, pfsd’s followers refuse until they time out.";
export const PFSD_LEADERS = "Unlike Raft’s, pfsd’s leaders refuse, and stay.";

/** Whom a voter has chosen in the campaign's term, and the last entry of its log. */
interface KnownVoter {
  readonly votedFor: string | undefined;
  readonly log: LogPosition | undefined;
}

/** What the steps so far have shown. */
interface KnownState {
  readonly logs: ReadonlyMap<string, LogPosition | undefined>;
  votedFor(voter: string, term: number): string | undefined;
}

/**
 * Whether the voter got as far as comparing logs, and found its `log` more up to date than the
 * candidate's. One that answers a real election in another term has refused before that.
 */
export function hasNewerLog(
  { request, reply, wasNotVoting }: VoteAnswer,
  { term = 0, isPreVote }: Campaign,
  log: LogPosition | undefined,
): log is LogPosition {
  if (wasNotVoting || (!isPreVote && (reply.term ?? term) !== term)) return false;

  const theirs = request?.lastLog;
  return theirs !== undefined && log !== undefined && log.term < term && isBehind(theirs, log);
}

/** Why a voter refused. The reasons are tried in the order in which a voter checks a request. */
function findRefusal(
  given: VoteAnswer,
  campaign: Campaign,
  { votedFor, log: its }: KnownVoter,
  nameOf: NameOfUuid,
): Refusal | undefined {
  const { node: candidate, term, isPreVote } = campaign;
  if (term === undefined) return undefined;
  const { record, source: voter, term: own = term } = given.reply;
  const answer = { record, voter, candidate, term, voterTerm: own };

  // A reply in another term may just as well answer a request of that term.
  if (own !== term && !isSurelyAnswerTo(given, campaign)) return undefined;

  if (own > term) {
    return { ...answer, reason: "later term", clause: `is already in term ${own}, not ${term}` };
  }

  if (own < term && !isPreVote) {
    return {
      ...answer,
      reason: "earlier term",
      clause: `stays in term ${own}, behind term ${term}`,
    };
  }

  const chosen = own === term ? (votedFor ?? candidate) : candidate;
  if (chosen !== candidate) {
    const whom = chosen === voter ? "itself" : nameOf(chosen);
    const clause = `has already voted for ${whom} in term ${term}`;
    return { ...answer, reason: "voted", chosen, clause };
  }

  const theirs = given.request?.lastLog;
  if (theirs === undefined || !hasNewerLog(given, campaign, its)) return undefined;

  const clause =
    its.term > theirs.term
      ? `has a newer log: last term ${its.term}, not ${theirs.term}`
      : `has a longer log: up to entry ${its.index}, not ${theirs.index}`;
  return { ...answer, reason: "log", clause };
}

/** The refusals of a step whose reasons the steps so far show. Call it after the step is applied. */
export function refusalsOf(
  { kind, campaign, answers }: StepDraft,
  { state, nameOf }: { readonly state: KnownState; readonly nameOf: NameOfUuid },
): readonly Refusal[] {
  if (kind !== "answer" || campaign === undefined) return [];

  return answers.flatMap((answer) => {
    const { source, vote } = answer.reply;
    const votedFor = state.votedFor(source, campaign.term ?? 0);
    const voter = { votedFor, log: state.logs.get(source) };
    return (vote === "refused" && findRefusal(answer, campaign, voter, nameOf)) || [];
  });
}
