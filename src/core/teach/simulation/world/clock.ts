/** A host's clock: how many ticks have passed, and when the next relevant one is due. */

import { ticksUntilDue } from "../../raft/index.ts";
import { PER_THOUSAND } from "./random-generator.ts";
import type { Host } from "./host.ts";
import type { ClusterPace } from "../run/pace.ts";
import { type Microseconds, NEVER } from "./time.ts";

/** The real length of a tick; `clockSpeed` in thousandths of real speed. */
export function tickLengthAt(pace: ClusterPace, clockSpeed: number): Microseconds {
  return Math.max(1, Math.floor((pace.tick * PER_THOUSAND) / clockSpeed));
}

/** The number of full ticks that the node has not processed yet. */
export function ticksElapsed({ tickedAt, tickLength }: Host, now: Microseconds): number {
  return Math.floor((now - tickedAt) / tickLength);
}

/** When the node acts by itself; never for one that only reacts. */
export function timeoutOf({ raft, tickedAt, tickLength }: Host): Microseconds {
  const ticks = ticksUntilDue(raft);
  return Number.isSafeInteger(ticks) ? tickedAt + ticks * tickLength : NEVER;
}
