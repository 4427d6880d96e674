/** Explains the elections of a member that was cut off: while it is away, and when it returns. */
import type { Reign, TimedFact } from "../../history/log-history.ts";
import type { LogMember, Members } from "../../place/members/members.ts";
import { NOTICED_MS } from "../../read/times.ts";
import { type Cause, INFERRED, type LostLeader, removalsIn, stated } from "./causes.ts";
import type { PlainElection } from "../../history/elections.ts";
import type { FactIndex } from "../../history/fact-index.ts";

/** Nobody won and the leader stayed alive, so the candidate had lost contact with it. */
export function leadsOn(
  { leader, until = Infinity, end }: Reign,
  { at, winner, candidates }: PlainElection,
  index: FactIndex,
): boolean {
  if (winner !== undefined || until <= at || candidates[0] === leader) return false;
  const sign = index.next(leader, at);
  return sign === undefined
    ? until === Infinity
    : sign.at <= until && sign.at < (end?.latest ?? until);
}

export function lonely({
  candidates,
  leader,
  electionAt: at,
  index,
}: LostLeader): Cause | undefined {
  const [candidate] = candidates;
  if (candidate === undefined) return undefined;
  const near = [at - NOTICED_MS, at + NOTICED_MS] as const;
  const removals = removalsIn(index.events(candidate, "membership", 0, at));
  const unaware = "did not know that it had been removed from the cluster";
  if (removals.length > 0) return stated("removed", candidate, unaware, removals);
  const [own, others] = [index.own(candidate, ...near), index.about(candidate, ...near)].map(
    (facts) => facts.filter(({ fact }) => fact.loss === "silent"),
  );
  const evidence = [...(own ?? []).slice(0, 2), ...(others ?? []).slice(0, 2)];
  if (evidence.length === 0) return undefined;
  // Both ends were running, and neither heard from the other.
  const isProven = own?.length !== 0 && others?.length !== 0;
  const isInferred = !isProven;
  const alone = { culprit: candidate, isAlone: true, isProven } as const;
  const steppedDown = index.events(candidate, "lost-majority", at - NOTICED_MS, at);
  if (!isProven && steppedDown.length > 0) {
    const what = `${candidate.name} had lost contact with the majority and stepped down`;
    return { cause: "lost-majority", ...alone, what, evidence: steppedDown };
  }
  const had = isProven ? "had" : "probably had";
  const what = `${candidate.name} ${had} no contact with ${leader.name}, which stayed leader`;
  return { cause: "lost-contact", ...alone, what, isInferred, evidence };
}

/** A leader steps down when a member that was cut off rejoins with a higher term. */
export function returnedOf(
  { candidates, term }: PlainElection,
  { leader, electionAt: at, index }: LostLeader,
): Cause | undefined {
  const [candidate] = candidates;
  if (candidate === undefined) return undefined;
  const own = index.own(leader, at - NOTICED_MS, at + 1);
  const signs = own.filter(({ fact }) => fact.type === "outdated" || fact.type === "was-requested");
  const isProven = signs.length > 0;
  // Without such a line it must be the leader itself that starts the next election.
  if (!isProven && !own.some((line) => line.at >= at && isCandidate(line))) return undefined;
  const evidence = isProven
    ? signs
    : index.own(candidate, at - NOTICED_MS, at).filter((line) => isCandidate(line));
  const inTerm = term === undefined ? "a higher term" : `term ${term}`;
  const isInferred = !isProven;
  const back = `${candidate.name} ${isProven ? "" : "probably "}rejoined with ${inTerm}`;
  const what = `${back}, forcing ${leader.name} to step down`;
  return { cause: "returned", culprit: candidate, what, isProven, isInferred, evidence };
}

/** The leader refused a member its vote, and then heard of that member's higher term. */
export function disturbed(
  { leader, from, electionAt, index }: LostLeader,
  named: Members["named"],
): Cause | undefined {
  const refusals = new Map<LogMember, TimedFact>();
  for (const timed of index.own(leader, from, electionAt)) {
    const { fact, at } = timed;
    if (fact.type === "voted" && !fact.granted) refusals.set(named(fact.other), timed);
    if (fact.type !== "outdated" || at === electionAt) continue;
    const culprit = named(fact.other);
    const refusal = refusals.get(culprit);
    if (refusal === undefined) continue;
    const back = `${culprit.name} probably rejoined with a higher term`;
    const what = `${back}, forcing ${leader.name} to step down`;
    return { ...INFERRED, cause: "returned", culprit, what, evidence: [refusal, timed] };
  }
  return undefined;
}

export function isCandidate({ fact }: TimedFact): boolean {
  return fact.type === "role" && (fact.role === "candidate" || fact.role === "pre-candidate");
}
