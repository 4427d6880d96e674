/**
 * Finds the members that received a candidate's vote requests, which shows that it can reach them.
 */
import type { LogMember } from "../place/members/members.ts";
import type { KeptFact } from "../read/log-fact.ts";
import { between } from "./fact-index.ts";
import type { LogHistory } from "./log-history.ts";

/**
 * The other members that logged a request from `candidate` between `from` and `until`, exclusive.
 */
export function reachedBy(
  candidate: LogMember,
  { facts }: Pick<LogHistory, "facts">,
  from: number,
  until: number,
): ReadonlySet<LogMember> {
  const reached = new Set<LogMember>();
  for (const { fact, owner } of between(facts, from, until)) {
    if (isReceipt(fact) && candidate.names.includes(fact.other ?? "")) reached.add(owner);
  }
  reached.delete(candidate);
  return reached;
}

/** Whether a fact shows that a vote request arrived. A refusal counts as much as a vote. */
function isReceipt({ type }: KeptFact): boolean {
  return type === "was-requested" || type === "voted" || type === "pre-voted";
}
