/** Finds the peers that a leader could not reach, and then left out of its member list. */
import { entryOf, groupBy } from "#viewer/core/base/index.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { RETRY_MS } from "../read/times.ts";
import type { Period, TimedFact, TimedSign } from "./log-history.ts";
import type { Lookup } from "./lookup.ts";

/**
 * Returns a function that gives the time at which a complaint's peer was dropped from the member
 * list, or Infinity. Calls to such a peer may keep failing, but no longer matter (rule 11). This
 * works even if no line links the peer's address to the removed id.
 */
export function dropTimesIn(lookup: Lookup): (complaint: TimedSign) => number {
  const { facts, habits } = lookup.history;
  if (!habits.leadersOnly?.includes("removed")) return () => Infinity;

  const all = besideElections(facts);
  // Use only the lists that a leader logs. One that a member loads from disk may be out of date.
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

/**
 * The periods in which the member lists of the leader `by` lacked a peer that it failed to reach.
 */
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
    // If the peer first fails long after this list, it was probably added later, in missing lines.
    if (failure === undefined || failure.at > at + RETRY_MS) return [];
    if (fact.names?.some(isPeer) || fact.also?.some(isPeer)) return [];
    const replacedAt = lists[index + 1]?.at ?? Infinity;
    return { from: at, until: Math.min(replacedAt, lookup.next(`follower ${by}`, at)) };
  });
}
