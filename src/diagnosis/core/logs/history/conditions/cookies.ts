/** Two Erlang nodes with different cookies refuse each other. This finds whose cookie is wrong. */
import { CLOCK_ERROR_MS, RETRY_MS } from "../../read/times.ts";
import { lastBy } from "../fact-index.ts";
import type { BlamedSign } from "../log-history.ts";
import type { Lookup } from "../lookup.ts";
import { groupBy, memoizeWeak } from "#viewer/core/base/index.ts";

/**
 * Assigns the blame for each refusal of a cookie, and returns other lines as they are. A newcomer is
 * blamed before a node of the cluster.
 */
export function withCookieBlame(line: BlamedSign, lookup: Lookup): BlamedSign {
  const { sign, by, peer, at } = line;
  if (sign.detail !== "cookie" || peer === undefined) return line;

  const nodes = nodesIn(lookup);
  const isOfCluster = (name: string): boolean =>
    (nodes.get(name) ?? Infinity) <= at + CLOCK_ERROR_MS;
  if (!isOfCluster(peer)) return line;
  if (!isOfCluster(by)) return { ...line, member: by, other: peer };

  const all = [...nodes.keys()].filter(isOfCluster);
  const member = culpritOf(by, peer, at, all, lookup);
  const other = member && (member === by ? peer : by);
  return { ...line, sign: { ...sign, detail: "changed cookie" }, member, other };
}

/**
 * Of two nodes of the cluster, blames the one that is at odds over its cookie with more nodes, or
 * else the one that has restarted since they were connected, or the one that is refused by a node
 * which still has most. Lost peers alone don't count against the writer: they may be down.
 */
function culpritOf(
  by: string,
  peer: string,
  at: number,
  all: readonly string[],
  lookup: Lookup,
): string | undefined {
  const refuses = (one: string, other: string): boolean => {
    const last = lastBy(refusalsIn(lookup).get(`${one} ${other}`) ?? [], at + RETRY_MS);
    return last !== undefined && last.lastAt >= at - RETRY_MS;
  };

  const countAtOdds = (name: string): number =>
    all.filter((other) => refuses(name, other) || refuses(other, name)).length;
  const lead = countAtOdds(by) - countAtOdds(peer);
  if (lead !== 0) return lead > 0 ? by : peer;

  const metAt = Math.max(
    lookup.last(`hears ${by} ${peer}`, at),
    lookup.last(`hears ${peer} ${by}`, at),
  );

  const restarted = [by, peer].filter((name) => lookup.last(`start ${name}`, at) > metAt);
  if (metAt > -Infinity && restarted.length === 1) return restarted[0];

  const countLost = (name: string): number =>
    all.filter((other) => areApart(name, other, at + CLOCK_ERROR_MS, lookup)).length;
  const writerHasMost = 2 * countLost(by) < all.length;
  const isPeerOut = countLost(peer) > countLost(by) || lookup.endOf(peer) < at;

  return writerHasMost && isPeerOut ? peer : undefined;
}

/** When each node first shows up as connected to another, which takes the right cookie. */
const nodesIn = memoizeWeak((lookup: Lookup): ReadonlyMap<string, number> => {
  const { facts, members } = lookup.history;
  const since = new Map<string, number>();
  for (const { fact, owner, at } of facts) {
    const said = fact.type === "mentions" ? undefined : (fact.other ?? fact.leader);
    if (said === undefined) continue;
    const peer = members.find(({ names }) => names.includes(said))?.name ?? said;
    for (const name of [owner.name, peer]) if (!since.has(name)) since.set(name, at);
  }
  return since;
});

/** The refusals, by their writer and peer. */
const refusalsIn = memoizeWeak((lookup: Lookup) =>
  groupBy(
    lookup.history.signs.filter(({ sign }) => sign.detail === "cookie"),
    ({ by, peer }) => `${by} ${peer}`,
  ),
);

/** The lost connections and refusals, by their writer and peer. */
const breaksIn = memoizeWeak((lookup: Lookup) =>
  groupBy(
    lookup.history.signs.filter(
      ({ sign }) => sign.kind === "unreachable" || sign.detail === "cookie",
    ),
    ({ by, peer }) => `${by} ${peer}`,
  ),
);

/** Whether one of the two has lost or refused the other by `at`, and they haven't connected since. */
function areApart(one: string, other: string, at: number, lookup: Lookup): boolean {
  return [`${one} ${other}` as const, `${other} ${one}` as const].some((pair) => {
    const brokenAt = lastBy(breaksIn(lookup).get(pair) ?? [], at)?.at ?? -Infinity;
    // A follower may name its old leader once more, just after losing it.
    return brokenAt > lookup.last(`hears ${pair}`, at - CLOCK_ERROR_MS) - CLOCK_ERROR_MS;
  });
}
