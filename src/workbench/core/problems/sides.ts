/** Compares the sides of two partitions. */
import type { Sides } from "#viewer/core/protocol/index.ts";

/** Whether `sides` separate any two members that are together in `others`. */
export function separatesMore(sides: Sides, others: Sides): boolean {
  return others.some(
    (other) => sides.filter((side) => side.some((uuid) => other.includes(uuid))).length > 1,
  );
}
