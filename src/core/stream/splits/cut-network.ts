/**
 * Works out the sides of a partition from the broken links (*cuts*) that a source lists in
 * `origin.cuts`. Nothing here is inferred.
 */
import { type KnownCut, type KnownNodes, cutKey } from "../cluster/index.ts";
import type { Sides } from "../protocol/index.ts";
import { sidesOf } from "./sides.ts";

interface CutNetwork {
  /** Empty if all members are connected, if only through others. One that is down keeps its side. */
  readonly sides: Sides;
  /** The newest of the cuts between the sides, which completed the split. */
  readonly last: KnownCut | undefined;
  /** The cuts that lie within a side. */
  readonly single: readonly KnownCut[];
}

export function cutNetworkOf({ nodes, cuts = [] }: KnownNodes): CutNetwork {
  const isMember = (uuid: string): boolean => nodes.get(uuid)?.isDescribed === true;
  const links = cuts.filter(({ from, to }) => isMember(from) && isMember(to));
  if (links.length === 0) return { sides: [], last: undefined, single: [] };
  const keys = new Set(links.map(cutKey));
  // A link that works one way separates nobody.
  const mutual = links.filter(({ from, to }) => keys.has(cutKey({ from: to, to: from })));
  const sides = sidesOf([...nodes.keys()].filter(isMember), mutual) ?? [];
  const sideOf = new Map(sides.flatMap((side) => side.map((uuid) => [uuid, side] as const)));
  const isAcross = ({ from, to }: KnownCut): boolean => sideOf.get(from) !== sideOf.get(to);
  const [last] = links.filter(isAcross).toSorted((a, b) => b.at - a.at);
  return { sides, last, single: links.filter((cut) => !isAcross(cut)) };
}

/** Whether the source says that the link between two members is cut, in either direction. */
export function isLinkCut({ cuts = [] }: KnownNodes, a: string, b: string): boolean {
  return cuts.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));
}
