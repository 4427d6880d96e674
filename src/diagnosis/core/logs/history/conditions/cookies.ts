/** Two Erlang nodes with different cookies refuse each other. This finds whose cookie is wrong. */
import { CLOCK_ERROR_MS } from "../../read/times.ts";
import { lastBy } from "../fact-index.ts";
import type { BlamedSign } from "../log-history.ts";
import type { Lookup } from "../lookup.ts";
import { groupBy, memoizeWeak } from "../../../../../core/base/index.ts";

/**
 * Assigns the blame for each refusal of a cookie, and returns other lines as they are. A newcomer is
 * blamed before a node of the cluster. Of two nodes of the cluster, the one that has lost most
 * nodes is blamed, or the one that is refused by a node which still has most. Otherwise nobody is.
 */
export function withCookieBlame(line: BlamedSign, lookup: Lookup): BlamedSign {
  const { sign, by, peer, at } = line;
  if (sign.detail !== "cookie" || peer === undefined) return line;
  const nodes = nodesIn(lookup);
  const isOfCluster = (name: string): boolean =>
    (nodes.get(name) ?? Infinity) <= at + CLOCK_ERROR_MS;
  if (!isOfCluster(peer)) return line;
  const turned = { ...line, member: by, other: peer };
  if (!isOfCluster(by)) return turned;
  const all = [...nodes.keys()].filter(isOfCluster);
  const countLost = (name: string): number =>
    all.filter((other) => areApart(name, other, at + CLOCK_ERROR_MS, lookup)).length;
  const lostByWriter = countLost(by);
  const lostByPeer = countLost(peer);
  const writerHasMost = 2 * lostByWriter < all.length;
  const changed = { ...sign, detail: "changed cookie" };
  if (lostByWriter > lostByPeer && !writerHasMost) return { ...turned, sign: changed };
  const blamesPeer = lostByPeer > lostByWriter || (writerHasMost && lookup.endOf(peer) < at);
  return blamesPeer
    ? { ...line, sign: changed }
    : { ...line, sign: changed, member: undefined, other: undefined };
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
