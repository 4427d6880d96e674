/** Says why a voter refused a candidate, where the stream shows it. */
import { type LogPosition, isBehind } from "../../../stream/protocol/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import type { Campaign, VoteAnswer } from "./campaigns.ts";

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

/** Whether the voter's `log` is more up to date than that of the candidate of `term`. */
export function hasNewerLog(
  { request }: VoteAnswer,
  term: number,
  log: LogPosition | undefined,
): log is LogPosition {
  const theirs = request?.lastLog;
  return theirs !== undefined && log !== undefined && log.term < term && isBehind(theirs, log);
}

/**
 * Why a voter refused, as words that follow "It". The reasons are tried in the order in which a
 * voter checks a request. Empty if the stream shows none.
 */
export function explainRefusal(
  { reply, request }: VoteAnswer,
  { node, term, isPreVote }: Campaign,
  { votedFor, log: its }: KnownVoter,
  nameOf: NameOfUuid,
): string {
  if (term === undefined) return "";
  const { source: voter, term: own = term } = reply;
  if (own > term) return `is already in term ${own}, and the request is for term ${term}`;
  if (own < term && !isPreVote) return `stays in term ${own}, and does not join term ${term}`;

  const chosen = own === term ? (votedFor ?? node) : node;
  if (chosen !== node) {
    return `has already voted for ${chosen === voter ? "itself" : nameOf(chosen)} in term ${term}`;
  }

  const theirs = request?.lastLog;
  if (theirs === undefined || !hasNewerLog({ reply, request }, term, its)) return "";

  return its.term > theirs.term
    ? `has a newer log: its last entry is of term ${its.term}, not ${theirs.term}`
    : `has a longer log: up to entry ${its.index}, not ${theirs.index}`;
}
