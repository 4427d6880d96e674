/** Finds the lines of a server that was removed, and has never learnt of it. */
import type { LogMember } from "../../place/members/members.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";
import { type TimedSign, plainSign } from "../../read/records/sign-record.ts";
import type { Lookup } from "../lookup.ts";
import { reachedBy } from "../requests.ts";

/** Such a server only says that it has no leader, or asks for votes, while the others have one. */
export function unawareOfRemoval(lookup: Lookup): readonly TimedSign[] {
  const removals = lookup.history.events.filter(({ type }) => type === "removed");
  if (removals.length === 0) return [];
  const shutdowns = lookup.signs("unreachable").filter(({ sign }) => sign.detail === "shutdown");
  const shunnedFrom = new Map(removals.map(({ member }) => [member.name, shunned(member, lookup)]));
  return lookup.signs("no-majority").flatMap((timed) => {
    const { by, at, sign } = timed;
    if (sign.basis === "supporting" || lookup.leadershipAt(at) === undefined) return [];
    const started = lookup.last(`start ${by}`, at);
    const isInRun = (each: { readonly at: number }): boolean => started < each.at && each.at <= at;
    // After a restart, a server without a leader may be a new one that has yet to join. One that
    // asks for votes takes itself for a voter, whenever it was started.
    const isOut =
      sign.detail === "votes"
        ? at > (shunnedFrom.get(by) ?? Infinity)
        : sign.detail === undefined &&
          lookup.statusAt(by, at)?.life === "absent" &&
          removals.some((each) => each.member.name === by && isInRun(each));
    if (!isOut || shutdowns.some((each) => each.by === by && isInRun(each))) return [];
    return { ...plainSign(timed), sign: { kind: "removed", detail: "unaware" } };
  });
}

/**
 * When the others removed it for good, if they have had its requests since; infinite otherwise.
 * Its own member list may be older than its removal, and so doesn't count.
 */
function shunned(member: LogMember, lookup: Lookup): number {
  const isIt = (name: string): boolean => member.names.includes(name);
  const last = besideElections(lookup.history.facts).findLast(({ fact, owner }) => {
    if (owner === member) return false;
    // A call that fails after the removal names it too, but is no member list.
    if (fact.type === "members") return fact.learners !== undefined && fact.names.some(isIt);
    if (fact.type === "reconnected" && lookup.history.habits.leadersOnly?.includes(fact.type))
      return isIt(fact.other);
    return (fact.type === "added" || fact.type === "removed") && isIt(fact.other);
  });
  if (last?.fact.type !== "removed") return Infinity;
  // The log that shows its return may be missing.
  if (lookup.next(`joins ${member.name}`, last.at) < Infinity) return Infinity;
  return reachedBy(member, lookup.history, last.at, Infinity).size > 0 ? last.at : Infinity;
}
