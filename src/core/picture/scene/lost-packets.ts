/** Crosses out the messages that were lost just now. */
import { type Instant, instant } from "../../base/index.ts";
import { LOST_AT, pointOn } from "../arrows/index.ts";
import type { PacketsInFlight } from "./packets-in-flight.ts";
import { type PacketPaths, curveOf, directionOn } from "./packet-paths.ts";
import type { Cross } from "./scene.ts";

const LOST_MS = 500;

/**
 * Returns the crosses that mark recently lost packets, and when they next change. Skips `broken`
 * edges, which have a permanent cross.
 */
export function crossesAt(
  at: Instant,
  packets: PacketsInFlight,
  paths: PacketPaths,
  broken: ReadonlySet<number>,
): { readonly crosses: readonly Cross[]; readonly nextAt: number } {
  const { lost } = packets.traffic;
  const crosses: Cross[] = [];
  let nextAt = Infinity;
  for (const { seq, edge, kind, at: sentAt } of lost) {
    const since = instant(sentAt + packets.waitMs(seq) + packets.flightMs(seq) * LOST_AT);
    if (at >= since + LOST_MS || paths.visible[edge] !== 1 || broken.has(edge)) continue;
    nextAt = Math.min(nextAt, at < since ? since : since + LOST_MS);
    if (at < since) continue;
    const { x, y } = pointOn(curveOf(paths, edge), LOST_AT);
    crosses.push({ x, y, kind, direction: directionOn(paths, edge), since });
  }
  return { crosses, nextAt };
}
