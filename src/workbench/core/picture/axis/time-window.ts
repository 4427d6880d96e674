/** The part of time that the timeline or the sequence view shows, and how it zooms and pans. */
import { type Instant, clamp, instant } from "#viewer/core/base/index.ts";

export interface TimeWindow {
  readonly from: Instant;
  readonly to: Instant;
}

/** The instants that can be shown: from the beginning of the history to the newest one. */
export interface TimeBounds {
  readonly from: number;
  readonly to: number;
}

/** The share of a window that stays empty at an end, so that the end is visible. */
export const WINDOW_MARGIN = 0.04;
/**
 * The shortest window. Zooming in further is useless, since latencies are precise to a microsecond
 * at best.
 */
const SHORTEST_MS = 1;
const LONGEST_MS = 7 * 24 * 3_600_000;
/** A new source is shown as if it had run for this long. */
const SHORTEST_HISTORY_MS = 10_000;

export function spanOf({ from, to }: TimeWindow): number {
  return to - from;
}

/** Returns a window of length `span` in which the instant `at` lies at the fraction `share`. */
export function windowPlacing(at: number, share: number, span: number): TimeWindow {
  const from = at - span * share;
  return { from: instant(from), to: instant(from + span) };
}

/** Whether the instant is in the window, not counting the fraction `margin` at each end. */
export function isInWindow(window: TimeWindow, at: number, margin = 0): boolean {
  const edge = spanOf(window) * margin;
  return at >= window.from + edge && at <= window.to - edge;
}

/** Returns a window that shows a time range, with a margin at both ends. */
export function windowOver(from: number, to: number, shortest = SHORTEST_MS): TimeWindow {
  const span = Math.max(shortest, (to - from) / (1 - 2 * WINDOW_MARGIN));
  return windowPlacing((from + to) / 2, 0.5, span);
}

/** Returns a window that shows the whole history. */
export function fullWindow({ from, to }: TimeBounds): TimeWindow {
  return windowOver(from, Math.max(to, from + SHORTEST_HISTORY_MS));
}

/**
 * Zooms the window; a `factor` above 1 zooms in. The instant at the fraction `share` of the window
 * stays where it is.
 */
export function zoomWindow(
  window: TimeWindow,
  factor: number,
  share: number,
  { shortest = SHORTEST_MS, longest = LONGEST_MS } = {},
): TimeWindow {
  const span = spanOf(window);
  return windowPlacing(window.from + span * share, share, clamp(span / factor, shortest, longest));
}

/** Moves the window by a share of its length. */
export function panWindow(window: TimeWindow, share: number): TimeWindow {
  return windowPlacing(window.from, -share, spanOf(window));
}

/** Moves the window just enough to keep the instant `margin` away from both ends. */
export function panToShow(window: TimeWindow, at: number, margin: number): TimeWindow {
  if (isInWindow(window, at, margin)) return window;
  const span = spanOf(window);
  return windowPlacing(at, at < window.from + span / 2 ? margin : 1 - margin, span);
}

/**
 * Moves the window back if more than the fraction `overhang` of it lies beyond the start or the end
 * of the history. A window that is longer than the history may also end where the history ends.
 */
export function keepInBounds(window: TimeWindow, bounds: TimeBounds, overhang: number): TimeWindow {
  const span = spanOf(window);
  const first = bounds.from - span * overhang;
  const last = bounds.to - span;
  const from = clamp(window.from, Math.min(first, last), Math.max(first, last + span * overhang));
  return from === window.from ? window : windowPlacing(from, 0, span);
}
