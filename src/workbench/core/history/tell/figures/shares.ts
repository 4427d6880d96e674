/** Computes the largest shares of all messages, by kind and by edge. */
import { requestKindOf } from "#viewer/core/protocol/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";

interface Share<T> {
  readonly of: T;
  readonly count: number;
  /** Part of the total, from 0 to 1. */
  readonly part: number;
}

export interface Shares<T> {
  readonly largest: readonly Share<T>[];
  readonly rest: { readonly items: number; readonly count: number; readonly part: number };
  readonly total: number;
}

/** Returns the `most` most frequent kinds of message. A reply counts as its request's kind. */
export function kindShares({ traffic, kinds }: EventLog, most: number): Shares<string> {
  const counts = new Map<string, number>();
  for (const [kind, count] of traffic.byKind.entries()) {
    // The array is sparse: a kind without messages has an undefined count.
    if (!(count > 0)) continue;
    const name = requestKindOf(kinds.textOf(kind));
    counts.set(name, (counts.get(name) ?? 0) + count);
  }
  return sharesOf([...counts], most);
}

/** Returns the `most` busiest edges. An edge is directed, and given by the uuids of its ends. */
export function edgeShares(
  { traffic, uuids }: EventLog,
  most: number,
): Shares<{ readonly source: string; readonly target: string }> {
  const { source, target, count } = traffic.edges;
  const shares = sharesOf([...count.entries()], most);

  const named = shares.largest.map((share) => ({
    ...share,
    of: {
      source: uuids.textOf(source[share.of] ?? 0),
      target: uuids.textOf(target[share.of] ?? 0),
    },
  }));

  return { ...shares, largest: named };
}

function sharesOf<T>(counts: readonly (readonly [T, number])[], most: number): Shares<T> {
  const counted = counts.filter(([, count]) => count > 0).toSorted((a, b) => b[1] - a[1]);
  let total = 0;
  for (const [, count] of counted) total += count;
  const largest = counted.slice(0, most).map(([of, count]) => ({ of, count, part: count / total }));
  let rest = total;
  for (const { count } of largest) rest -= count;
  const items = counted.length - largest.length;
  return { largest, rest: { items, count: rest, part: total === 0 ? 0 : rest / total }, total };
}
