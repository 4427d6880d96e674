/** Works out the sides of a partition from the links that fail. */
import { compareNames } from "#viewer/core/base/index.ts";
import type { FailingLink, Sides } from "#viewer/core/protocol/index.ts";

/**
 * Returns the sides of a partition among `members`, the smallest first. Every link between two
 * sides fails in at least one direction. Returns undefined if all members are still connected, even
 * if only through a third. Don't pass members that are down: each would be a side of its own.
 */
export function sidesOf(
  members: readonly string[],
  links: readonly FailingLink[],
): Sides | undefined {
  const lost = new Map(members.map((member) => [member, new Set<string>()]));
  for (const { from, to } of links) {
    lost.get(from)?.add(to);
    lost.get(to)?.add(from);
  }

  const unplaced = new Set(members.toSorted(compareNames));
  const sides: string[][] = [];
  for (const first of unplaced) {
    unplaced.delete(first);
    const side = [first];
    for (const member of side) {
      for (const other of unplaced) {
        if (lost.get(member)?.has(other) === true) continue;
        unplaced.delete(other);
        side.push(other);
      }
    }

    sides.push(side.toSorted(compareNames));
  }

  return sides.length > 1 ? sides.toSorted((a, b) => a.length - b.length) : undefined;
}
