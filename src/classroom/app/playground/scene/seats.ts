/** The order of the servers in ring and logs while the network is split. */

interface Seated {
  readonly nodes: readonly { readonly id: number }[];
  readonly groups: readonly (readonly number[])[];
}

/**
 * Reorders the servers if the sides of a partition alternate around the ring, because no line could
 * then separate them. Otherwise the order stays.
 */
export function seatedBySide<State extends Seated>(state: State): State {
  const { nodes, groups } = state;
  const seats = nodes.map(({ id }) => groups.findIndex((group) => group.includes(id)));
  const sides = [...new Set(seats)];
  const alternate = (one: number, other: number): boolean =>
    seats
      .filter((side) => side === one || side === other)
      .filter((side, at, both) => side !== both.at(at - 1)).length > 2;
  if (!sides.some((one) => sides.some((other) => alternate(one, other)))) return state;
  return { ...state, nodes: sides.flatMap((side) => nodes.filter((_, at) => seats[at] === side)) };
}
