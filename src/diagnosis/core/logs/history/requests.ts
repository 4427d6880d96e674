/** Finds who has received a member's requests for votes, which shows that it reaches them. */
import type { LogMember } from "../place/members/members.ts";
import type { KeptFact } from "../read/log-fact.ts";
import { between } from "./fact-index.ts";
import type { LogHistory } from "./log-history.ts";

/** The other members that logged a request of this one between two times. `until` is exclusive. */
export function reachedBy(
  candidate: LogMember,
  { facts }: Pick<LogHistory, "facts">,
  from: number,
  until: number,
): ReadonlySet<LogMember> {
  const reached = new Set<LogMember>();
  for (const { fact, owner } of between(facts, from, until))
    if (isReceipt(fact) && candidate.names.includes(fact.other ?? "")) reached.add(owner);
  reached.delete(candidate);
  return reached;
}

/** A refusal shows as well as a vote that the request has arrived. */
function isReceipt({ type }: KeptFact): boolean {
  return type === "was-requested" || type === "voted" || type === "pre-voted";
}
