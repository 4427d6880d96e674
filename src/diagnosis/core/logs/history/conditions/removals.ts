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
export function findUnawareOfRemoval(lookup: Lookup): readonly TimedSign[] {
  const removals = lookup.history.events.filter(({ type }) => type === "removed");
  if (removals.length === 0) return [];

  const shutdowns = lookup.signs("unreachable").filter(({ sign }) => sign.detail === "shutdown");
  const removedAt = new Map(
    removals.map(({ member }) => [member.name, findFinalRemovalTime(member, lookup)]),
  );

  return lookup.signs("no-majority").flatMap((timed) => {
    const { by, at, sign } = timed;
    // A `supporting` line is only quoted beside other evidence, and shows no problem by itself.
    if (sign.basis === "supporting" || lookup.leadershipAt(at) === undefined) return [];

    const started = lookup.last(`start ${by}`, at);
    const isSinceStart = (each: { readonly at: number }): boolean =>
      started < each.at && each.at <= at;

    // The writer became a candidate, so it believes that it is a voter, whenever it started.
    const campaignsAfterRemoval = sign.detail === "votes" && at > (removedAt.get(by) ?? Infinity);

    // A sign without a detail says only that the writer has no leader, and `absent` that it is not
    // in the cluster. If it restarted after its removal, it may be a new server waiting to join.
    const isLeaderlessAfterRemoval =
      sign.detail === undefined &&
      lookup.statusAt(by, at)?.life === "absent" &&
      removals.some((each) => each.member.name === by && isSinceStart(each));
    if (!campaignsAfterRemoval && !isLeaderlessAfterRemoval) return [];

    // A server that has been told to shut down is on its way out, as in a planned removal.
    if (shutdowns.some((each) => each.by === by && isSinceStart(each))) return [];

    return { ...plainSign(timed), sign: { kind: "removed", detail: "unaware" } };
  });
}

/**
 * When the others removed the member for good, provided that they have received its vote requests
 * since; otherwise Infinity. Its own member list may be stale, and is ignored.
 */
function findFinalRemovalTime(member: LogMember, lookup: Lookup): number {
  const isIt = (name: string): boolean => member.names.includes(name);

  // Find the others' last word on whether it is a member.
  const last = besideElections(lookup.history.facts).findLast(({ fact, owner }) => {
    if (owner === member) return false;

    // A failed call after the removal also gives a `members` fact with its name, so count only full
    // lists. Only those have `learners`, which is empty if all members vote.
    if (fact.type === "members") return fact.learners !== undefined && fact.names.some(isIt);

    // Where only a leader logs this fact (HashiCorp's "pipelining replication"), it means that the
    // member accepts the leader's entries, and so is in the cluster.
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
