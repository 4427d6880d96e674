/** Finds the lines of a server that was removed, and has never learnt of it. */
import type { LogMember } from "../../place/members/members.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";
import { type TimedSign, plainSign } from "../../read/records/sign-record.ts";
import type { Lookup } from "../lookup.ts";
import { reachedBy } from "../requests.ts";

/**
 * Finds the signs of a removed server that reports no leader, or campaigns, while the others have
 * one.
 */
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

    // A leaderless server that restarted after its removal may be a new one waiting to join. But
    // one that campaigns believes that it is a voter, whenever it started.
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
 * When the others removed the member for good, provided that they have received its vote requests
 * since; otherwise Infinity. Its own member list may be stale, and is ignored.
 */
function shunned(member: LogMember, lookup: Lookup): number {
  const isIt = (name: string): boolean => member.names.includes(name);
  const last = besideElections(lookup.history.facts).findLast(({ fact, owner }) => {
    if (owner === member) return false;
    // Count only full member lists. A failed call after the removal also names the member.
    if (fact.type === "members") return fact.learners !== undefined && fact.names.some(isIt);
    if (fact.type === "reconnected" && lookup.history.habits.leadersOnly?.includes(fact.type)) {
      return isIt(fact.other);
    }
    return (fact.type === "added" || fact.type === "removed") && isIt(fact.other);
  });
  if (last?.fact.type !== "removed") return Infinity;

  // If the member has a leader later on, it was added back in a log that we don't have.
  if (lookup.next(`joins ${member.name}`, last.at) < Infinity) return Infinity;
  return reachedBy(member, lookup.history, last.at, Infinity).size > 0 ? last.at : Infinity;
}
