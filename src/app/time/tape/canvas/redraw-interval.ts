/** Computes how long the tape may sleep. */
import { clamp } from "../../../../core/base/index.ts";
import { type TimeWindow, spanOf } from "../../../../core/picture/axis/time-window.ts";
import type { TapeSituation } from "./moving-window.ts";

/** Live, it moves once a second: each redraw costs a frame of the page, all day long. */
export const LIVE_MS = 1_000;
/** The shortest intervals while an earlier time is played, and while a simulation runs fast. */
const QUICKEST_MS = 40;
const QUICKEST_LIVE_MS = 100;
/** Simulated time per real time; a little more than 1, because timers are late. */
const REAL_TIME = 1.5;

export class RedrawInterval {
  #last: { readonly wall: number; readonly at: number; readonly liveTime: number } | undefined;

  /** Milliseconds until the next redraw; undefined if nothing visible moves. */
  next(wall: number, window: TimeWindow, situation: TapeSituation): number | undefined {
    const { liveTime, playheadTime, columns } = situation;
    const at = playheadTime ?? liveTime;
    const last = this.#last;
    this.#last = { wall, at, liveTime };
    // The first call has nothing to compare with, so it asks for a second one.
    if (last === undefined) return LIVE_MS;
    const passed = Math.max(1, wall - last.wall);
    const column = spanOf(window) / Math.max(1, columns);
    const pace = Math.abs(at - last.at) / passed;
    if (playheadTime !== undefined && pace > 0) return clamp(column / pace, QUICKEST_MS, LIVE_MS);
    const isSeen = liveTime >= window.from && liveTime <= window.to + LIVE_MS;
    if (!isSeen || liveTime === last.liveTime) return undefined;
    return pace <= REAL_TIME ? LIVE_MS : clamp(column / pace, QUICKEST_LIVE_MS, LIVE_MS);
  }
}
