/** Decides whether packets are few enough to be elements; more are cheaper to paint on the canvas. */
import type { Scene } from "#viewer/core/picture/scene/index.ts";

/** The most elements in steady traffic. A round of heartbeats among five nodes has 8 packets. */
const MOST_STEADY = 12;
/**
 * The most packets at which painting gives way to elements. It is below `MOST_STEADY`, so that a
 * steady stream does not switch back and forth.
 */
export const MOST_AT_ONCE = 8;
/**
 * The most elements in a burst. A write or an election adds two rounds to the heartbeats, and
 * painting them would need every frame just when the page has most else to do.
 */
export const MOST_IN_BURST = 24;
const BURST_MS = 3_000;

export class FlightLimit {
  /** Since when there have been more packets than `MOST_AT_ONCE`. */
  #busySince: number | undefined;

  /** Call it for each frame. `areFlying` says whether the previous frame had elements. */
  allows({ packets, inFlight }: Scene, at: number, areFlying: boolean): boolean {
    this.#busySince = inFlight > MOST_AT_ONCE ? (this.#busySince ?? at) : undefined;
    const isBurst = at - (this.#busySince ?? at) < BURST_MS;
    const mostFlying = isBurst ? MOST_IN_BURST : MOST_STEADY;
    return inFlight <= (areFlying ? mostFlying : MOST_AT_ONCE) && packets.count === inFlight;
  }
}
