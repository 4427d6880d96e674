/** Instants and durations in milliseconds, as two types that the compiler keeps apart. */

declare const instantBrand: unique symbol;
declare const durationBrand: unique symbol;

/** Milliseconds since the start of the source; may be a fraction. */
export type Instant = number & { readonly [instantBrand]: true };

export type Duration = number & { readonly [durationBrand]: true };

export const START: Instant = 0 as Instant;

/** Less than the difference between any two instants. */
export const JUST_MS = 0.0005;

export function instant(milliseconds: number): Instant {
  return milliseconds as Instant;
}

export function duration(milliseconds: number): Duration {
  return milliseconds as Duration;
}

export function since(earlier: Instant, later: Instant): Duration {
  return (later - earlier) as Duration;
}

export function later(from: Instant, by: Duration): Instant {
  return (from + by) as Instant;
}
