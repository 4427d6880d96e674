/**
 * Works out the sides of a partition from the broken links (*cuts*) that a source lists in
 * `origin.cuts`. Nothing here is inferred.
 */
import { isSameList } from "#viewer/core/base/index.ts";
import { type KnownCut, type KnownNodes, cutKey } from "#viewer/core/cluster/index.ts";
import type { Sides } from "#viewer/core/protocol/index.ts";
import { sidesOf } from "./sides.ts";

interface CutNetwork {
  /** Empty if all members are connected, if only through others. One that is down keeps its side. */
  readonly sides: Sides;
  /** The newest of the cuts between the sides, which completed the partition. */
  readonly last: KnownCut | undefined;
  /** The cuts that lie within a side. */
  readonly single: readonly KnownCut[];
}

const UNCUT: CutNetwork = { sides: [], last: undefined, single: [] };
/** The network is asked for several times a second, but changes only with the cuts or the members. */
const networks = new WeakMap<readonly KnownCut[], { members: string[]; network: CutNetwork }>();

export function cutNetworkOf({ nodes, cuts = [] }: KnownNodes): CutNetwork {
  if (cuts.length === 0) return UNCUT;
  const members = [...nodes.keys()].filter((uuid) => nodes.get(uuid)?.isDescribed);
  const known = networks.get(cuts);
  if (known !== undefined && isSameList(known.members, members)) return known.network;
  const network = networkOf(new Set(members), cuts);
  networks.set(cuts, { members, network });
  return network;
}

function networkOf(members: ReadonlySet<string>, cuts: readonly KnownCut[]): CutNetwork {
  const links = cuts.filter(({ from, to }) => members.has(from) && members.has(to));
  if (links.length === 0) return UNCUT;

  const keys = new Set(links.map(cutKey));
  // A link that works one way separates nobody.
  const mutual = links.filter(({ from, to }) => keys.has(cutKey({ from: to, to: from })));
  const sides = sidesOf([...members], mutual) ?? [];
  const sideOf = new Map(sides.flatMap((side) => side.map((uuid) => [uuid, side] as const)));
  const isAcross = ({ from, to }: KnownCut): boolean => sideOf.get(from) !== sideOf.get(to);
  const [last] = links.filter(isAcross).toSorted((a, b) => b.at - a.at);

  return { sides, last, single: links.filter((cut) => !isAcross(cut)) };
}
