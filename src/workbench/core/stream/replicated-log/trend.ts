/** Decides whether a member is catching up, for the health rule, the log's bars and the bridges. */

/** How many entries a member lacked at some time, in milliseconds. */
export interface Gap {
  readonly at: number;
  readonly entries: number;
}

/** A member is catching up only if it would close its gap within this time. */
export const CATCH_UP_LIMIT_MS = 60_000;
/** A rate is measured over at least this time, because indexes are reported in steps. */
const SHORTEST_SPAN_MS = 1_000;
/** A member's rate of catching up is measured over this much recent time. */
const SPAN_MS = 5_000;
const GAP_SAMPLE_MS = 200;

/** Whether the gap would close within a minute, at the rate at which it has shrunk. */
export function willCatchUp(earlier: Gap, later: Gap): boolean {
  const span = later.at - earlier.at;
  const gained = earlier.entries - later.entries;
  if (span < SHORTEST_SPAN_MS || later.entries <= 0) return false;
  return later.entries * span <= gained * CATCH_UP_LIMIT_MS;
}

/** Samples how far one member is behind, for callers that keep no such history themselves. */
export class GapTrend {
  /** The samples, oldest first. Once there are enough, the first is at least `SPAN_MS` old. */
  readonly #gaps: Gap[] = [];

  /** Adds the present gap, and says whether the member is catching up. */
  add(gap: Gap): boolean {
    const gaps = this.#gaps;
    // Drop the samples while there is no gap, so that they don't distort the trend of the next one.
    if (gap.entries <= 0) {
      gaps.length = 0;
    } else if (gap.at - (gaps.at(-1)?.at ?? -Infinity) >= GAP_SAMPLE_MS) {
      gaps.push(gap);
    }
    while ((gaps[1]?.at ?? gap.at) <= gap.at - SPAN_MS) gaps.shift();
    return willCatchUp(gaps[0] ?? gap, gap);
  }
}
