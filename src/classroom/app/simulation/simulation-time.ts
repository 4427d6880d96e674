/** Converts between a simulated world's time and the page's instants. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { type Microseconds, inMilliseconds } from "#classroom/core/simulation/index.ts";

export function instantOf(time: Microseconds): Instant {
  return instant(inMilliseconds(time));
}

/** Converts an instant to whole microseconds. The small addend cancels floating-point error. */
export function simulatedTimeOf(at: Instant): Microseconds {
  return Math.floor(at * 1_000 + 0.001);
}
