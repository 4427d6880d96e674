/** Reads from a merged stream's `origin.reach` which members can't reach each other. */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import type { KnownNodes } from "#viewer/core/cluster/index.ts";
import { type Origin, type Reach, originTraits } from "#viewer/core/protocol/index.ts";

/**
 * Groups members into sides. Exporters that hear a common member are on one side, together with all
 * members that they hear.
 */
const joinSides = memoizeWeak((reach: readonly Reach[]) => {
  let sides: readonly ReadonlySet<string>[] = [];
  for (const { hears } of reach) {
    const met = sides.filter((side) => hears.some((uuid) => side.has(uuid)));
    const joined = new Set([...hears, ...met.flatMap((side) => Array.from(side))]);
    sides = [...sides.filter((side) => !met.includes(side)), joined];
  }
  return sides;
});

export function sidesByReach(origin: Origin | undefined): readonly ReadonlySet<string>[] {
  return origin?.reach === undefined ? [] : joinSides(origin.reach);
}

/**
 * Whether `origin.reach` outweighs the events. Local views, and exporters without terms, speak of
 * Raft's own connections. Those that collect their peers' reports speak of the connections between
 * the exporters, which may fail while Raft's messages pass.
 */
export function isReachFinal({ origin, nodes }: KnownNodes): boolean {
  if (origin?.witnesses !== undefined) return true;
  if (origin?.reach === undefined || originTraits(origin).includesPeerReports) return false;
  return [...nodes.values()].every(({ raft }) => raft?.term === undefined);
}

export function areOnOtherSides(origin: Origin | undefined, a: string, b: string): boolean {
  return sidesByReach(origin).filter((side) => side.has(a) || side.has(b)).length > 1;
}

/**
 * Whether `a` and `b` can't reach each other: they are on different sides, or just their link is
 * cut.
 */
export function isOutOfReach(origin: Origin | undefined, a: string, b: string): boolean {
  const isCut = ({ from, misses }: Reach): boolean =>
    (from === a && misses.includes(b)) || (from === b && misses.includes(a));
  return origin?.reach !== undefined && (origin.reach.some(isCut) || areOnOtherSides(origin, a, b));
}
