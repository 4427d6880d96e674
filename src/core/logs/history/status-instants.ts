/** Finds the times at which a member's status may change. */
import type { KeptFact } from "../read/log-fact.ts";
import type { Reign, TimedFact } from "./log-history.ts";
import type { LogMember, Members } from "../place/members/members.ts";
import { NOTICED_MS } from "./lives.ts";
import type { ReignSources } from "./open-reign.ts";
import { PerMember } from "../place/members/per-member.ts";
import { REPEAT_MS } from "../read/times.ts";

/** Only a running member causes these lines in another member's log. */
export function isSignOfLife({ type }: KeptFact): boolean {
  const isOfVote = type === "received-vote" || type === "was-requested";
  return isOfVote || type === "reconnected" || type === "pinged" || type === "outdated";
}

/** Sorted, without the facts' own times. Signs of life expire only while some log continues. */
export function instantsOf(
  facts: readonly TimedFact[],
  leaders: readonly Reign[],
  { all, named }: Members,
  { lives, system: { candidacyMs } }: ReignSources,
): Float64Array {
  const instants: number[] = [];
  const add = (at: number): void => {
    const isNew = at !== instants.at(-1) && at !== instants.at(-2);
    if (isNew && at <= lives.end && at > 0) instants.push(at);
  };
  const logs = new PerMember(() => ({ hasBegun: false }));
  /** While a member's own log goes on, it does not matter who has heard from it. */
  const writesAt = (member: LogMember, at: number): boolean =>
    logs.of(member).hasBegun && lives.lastLine(member, at) > at;
  facts.forEach(({ fact, owner, at }) => {
    logs.of(owner).hasBegun = true;
    if (fact.type === "started") add(lives.lastLine(owner, at - 1) + lives.freshMs);
    const heard = heardIn(fact);
    if (heard !== undefined && !writesAt(named(heard), at + lives.freshMs)) add(at + lives.freshMs);
    if (fact.type === "trouble" && fact.other !== undefined) add(at + REPEAT_MS);
    if (fact.type === "role" && candidacyMs !== undefined) instants.push(at + candidacyMs);
  });
  for (const member of all) {
    const last = lives.lastLine(member, lives.end);
    add(last + lives.freshMs);
    if (lives.isUnfetched(member, last)) add(last);
    add(lives.downtimes(member).at(-1)?.until ?? Infinity);
  }
  for (const { until = Infinity } of leaders) for (const at of [until, until + NOTICED_MS]) add(at);
  const start = facts[0]?.at ?? 0;
  return new Float64Array(instants.filter((at) => at >= start)).toSorted();
}

/** The member that its writer has heard from. */
function heardIn(fact: KeptFact): string | undefined {
  if (fact.type === "follows") return fact.leader;
  return isSignOfLife(fact) ? fact.other : undefined;
}
