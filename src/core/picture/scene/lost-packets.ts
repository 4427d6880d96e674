/** Remembers messages that were lost just now: they are crossed out for `LOST_MS`. */
import { type Instant, instant } from "../../base/index.ts";
import { NO_EDGE, OUTCOME, RECORD, type Timeline } from "../../stream/timeline/index.ts";
import { LOST_AT, flightMsOf, longestFlightMs } from "./packets-in-flight.ts";
import type { PacketPaths } from "./packet-paths.ts";
import type { Cross } from "./scene.ts";

const LOST_MS = 500;
/** The most at once; the oldest are dropped. */
const MOST = 200;
/** The most records that are read in one call. */
const READ_AT_ONCE = 200_000;

interface LostPacket {
  readonly at: Instant;
  readonly edge: number;
  readonly kind: number;
}

export class LostPackets {
  #read = 0;
  #cuts = -1;
  #lost: LostPacket[] = [];

  /** Reads the records that are new. */
  read(timeline: Timeline): void {
    const { columns, next } = timeline;
    if (this.#cuts !== timeline.cuts) {
      const longest = longestFlightMs(timeline.longestLatency) + LOST_MS;
      this.#read = timeline.seqAt(instant(timeline.lastAt - longest));
      [this.#cuts, this.#lost] = [timeline.cuts, []];
    }
    const from = Math.max(this.#read, timeline.first, next - READ_AT_ONCE);
    for (let seq = from; seq < next; seq++) {
      const index = timeline.indexOf(seq);
      if (columns.outcome[index] !== OUTCOME.dropped) continue;
      const edge = columns.edge[index] ?? NO_EDGE;
      if (edge === NO_EDGE || columns.record[index] !== RECORD.event) continue;
      const flight = flightMsOf(columns.latency[index] ?? 0) * LOST_AT;
      const at = instant((columns.at[index] ?? 0) + flight);
      this.#lost.push({ at, edge, kind: columns.kind[index] ?? 0 });
    }
    this.#read = next;
    if (this.#lost.length > MOST) this.#lost = this.#lost.slice(-MOST);
  }

  /** The packets that are crossed out at the instant, and when others will be. */
  crossesAt(
    at: Instant,
    paths: PacketPaths,
    hidden: Uint8Array,
  ): { readonly crosses: readonly Cross[]; readonly nextAt: Instant } {
    const crosses: Cross[] = [];
    let nextAt = Infinity;
    for (const lost of this.#lost) {
      const { edge, kind } = lost;
      const age = at - lost.at;
      if (age >= LOST_MS || paths.visible[edge] !== 1 || hidden[kind] === 1) continue;
      nextAt = Math.min(nextAt, age < 0 ? lost.at : lost.at + LOST_MS);
      if (age < 0) continue;
      const progress = paths.loop[edge] === 1 ? 0 : LOST_AT;
      crosses.push({
        x: (paths.startX[edge] ?? 0) + (paths.spanX[edge] ?? 0) * progress,
        y: (paths.startY[edge] ?? 0) + (paths.spanY[edge] ?? 0) * progress,
        kind,
        direction: paths.direction[edge] ?? 0,
        since: lost.at,
      });
    }
    return { crosses, nextAt: instant(nextAt) };
  }
}
