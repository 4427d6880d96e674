/** Finds the peers that a leader could not reach, and then left out of its member list. */
import { entryOf, groupBy } from "../../../../core/base/index.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { RETRY_MS } from "../read/times.ts";
import type { Period, TimedFact, TimedSign } from "./log-history.ts";
import type { Lookup } from "./lookup.ts";

/**
 * Rule 11: calls to such a peer may go on failing, but no longer matter. This needs no line that
 * ties its address to the id that was removed. Returns a function that says when the peer of a
 * complaint was or will be dropped; infinite if it stays.
 */
export function dropTimesIn(lookup: Lookup): (complaint: TimedSign) => number {
  const { facts, habits } = lookup.history;
  if (!habits.leadersOnly?.includes("removed")) return () => Infinity;
  const all = besideElections(facts);
  // A list that a member finds on its disk may be out of date.
  const lists = groupBy(
    all.filter((each) => isList(each) && lookup.leads(each.owner.name, each.at)),
    ({ owner }) => owner.name,
  );
  const known = new Map<string, readonly Period[]>();
  return ({ by, peer = "", at }) => {
    const own = lists.get(by);
    if (own === undefined) return Infinity;
    const periods = entryOf(known, `${by}\n${peer}`, () => timesWithout(peer, by, own, lookup));
    return periods.find(({ until }) => at < until)?.from ?? Infinity;
  };
}

function isList({ fact }: TimedFact): boolean {
  return fact.type === "members" && fact.learners !== undefined;
}

/** When the lists of the leader `by` lacked a peer that its Raft had failed to call. */
function timesWithout(
  peer: string,
  by: string,
  lists: readonly TimedFact[],
  lookup: Lookup,
): readonly Period[] {
  const { facts, members } = lookup.history;
  const names = members.find(({ name }) => name === peer)?.names ?? [peer];
  const isPeer = (name = ""): boolean => names.includes(name);
  const failure = besideElections(facts).find(
    ({ fact, owner }) =>
      fact.trouble === "lost-connection" && owner.name === by && isPeer(fact.other),
  );
  return lists.flatMap(({ fact, at }, index) => {
    // A peer that first fails long after a list was added in lines that are missing.
    if (failure === undefined || failure.at > at + RETRY_MS) return [];
    if (fact.names?.some(isPeer) || fact.also?.some(isPeer)) return [];
    const replacedAt = lists[index + 1]?.at ?? Infinity;
    return { from: at, until: Math.min(replacedAt, lookup.next(`follower ${by}`, at)) };
  });
}
