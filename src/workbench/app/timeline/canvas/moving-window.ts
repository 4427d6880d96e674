/**
 * Chooses the timeline's time window, which follows the live time until the viewer moves it, and how
 * soon the timeline must be drawn again.
 */
import { clamp } from "#viewer/core/base/index.ts";
import {
  type TimeBounds,
  type TimeWindow,
  WINDOW_MARGIN,
  fullWindow,
  isInWindow,
  keepInBounds,
  spanOf,
  panToShow,
  windowOver,
  windowPlacing,
  zoomWindow,
} from "#workbench/core/picture/axis/time-window.ts";
import type { TimelineRange } from "#workbench/core/picture/timeline/index.ts";
import type { TimelineState } from "./timeline-state.ts";

/**
 * The limits of the window's default span, which grows with the source's age from 5 s to a minute.
 */
const LEAST_SPAN_MS = 5_000;
const LIVE_SPAN_MS = 60_000;
/**
 * A window that shows everything gets this fraction of spare room, so that it is seldom refitted.
 */
const SLACK = 0.1;
const SHORTEST_MS = 5;

export interface TimelineSituation {
  readonly bounds: TimeBounds;
  readonly liveTime: number;
  readonly playheadTime: number | undefined;
  readonly columns: number;
  /** Whether the source is still running, so that its end moves on. It is false for a recording. */
  readonly hasNow: boolean;
}

export class MovingWindow {
  readonly #state: () => TimelineState;
  #lastPlayheadTime: number | undefined;

  constructor(state: () => TimelineState) {
    this.#state = state;
  }

  /**
   * Updates the window for this situation and returns it. Calling it twice gives the same result.
   */
  at(situation: TimelineSituation): TimeWindow {
    const state = this.#state();
    const { bounds, playheadTime, hasNow } = situation;
    const last = this.#lastPlayheadTime;
    this.#lastPlayheadTime = playheadTime;

    // When the viewer returns to live, the window follows again.
    if (playheadTime === undefined && last !== undefined) state.follows = true;
    let window = state.window ?? followed(state, situation);

    // A recording is shown whole, even while it is still being read.
    if (!hasNow && !state.isMovedByViewer) {
      window = fullWindow(bounds);
    } else if (state.follows) {
      window = state.showsAll ? grown(window, situation) : followed(state, situation);
      state.follows = playheadTime === undefined;
    }

    // During playback the playhead stays visible.
    if (playheadTime !== undefined && playheadTime !== last) {
      window = timelineWindowShowing(window, playheadTime, bounds);
    }

    state.window = window;
    return window;
  }

  /**
   * Sets the window that the viewer chose. It goes on following if the live time is still in it.
   */
  set(window: TimeWindow, liveTime: number, showsAll = false): void {
    const state = this.#state();
    state.window = window;
    state.isMovedByViewer = true;
    state.showsAll = showsAll;
    state.follows = isInWindow(window, liveTime) && this.#lastPlayheadTime === undefined;
  }

  /** Moves the window if part of the range is out of view, and zooms out if necessary. */
  showRange({ begin, end }: TimelineRange, situation: TimelineSituation): void {
    const state = this.#state();
    const window = this.at(situation);
    if (isInWindow(window, begin) && isInWindow(window, end)) return;

    const span = spanOf(window);
    const { bounds } = situation;
    const middle = (begin + end) / 2;

    state.window =
      end - begin > span * 0.8
        ? timelineWindowOver(begin, end, bounds)
        : timelineWindowOver(middle - span * 0.46, middle + span * 0.46, bounds);
  }
}

/** A window that ends at the live time. It moves by whole columns, so that nothing flickers. */
function followed(
  { isMovedByViewer, window }: TimelineState,
  situation: TimelineSituation,
): TimeWindow {
  const { bounds, liveTime, columns } = situation;
  const age = clamp(liveTime - bounds.from, LEAST_SPAN_MS, LIVE_SPAN_MS);
  const span = isMovedByViewer && window !== undefined ? spanOf(window) : age;
  const column = span / Math.max(1, columns);
  return windowPlacing(Math.ceil(liveTime / column) * column, 1, span);
}

function grown(window: TimeWindow, { bounds, liveTime }: TimelineSituation): TimeWindow {
  const whole = fullWindow({ from: bounds.from, to: liveTime });
  const isForgotten = bounds.from - window.from > spanOf(window) * SLACK;
  if (whole.to <= window.to && !isForgotten) return window;
  return fullWindow({ from: bounds.from, to: liveTime + spanOf(whole) * SLACK });
}

/** Zooms around the position `share` (0 to 1) of the window, at most out to the whole history. */
export function zoomTimeline(
  window: TimeWindow,
  factor: number,
  share: number,
  bounds: TimeBounds,
): TimeWindow {
  const limits = { shortest: SHORTEST_MS, longest: spanOf(fullWindow(bounds)) };
  return keepInBounds(zoomWindow(window, factor, share, limits), bounds, WINDOW_MARGIN);
}

export function timelineWindowOver(from: number, to: number, bounds: TimeBounds): TimeWindow {
  return keepInBounds(windowOver(from, to, SHORTEST_MS), bounds, WINDOW_MARGIN);
}

/** Moves the window just enough to show the instant. */
export function timelineWindowShowing(
  window: TimeWindow,
  at: number,
  bounds: TimeBounds,
): TimeWindow {
  if (isInWindow(window, at)) return window;
  return keepInBounds(panToShow(window, at, WINDOW_MARGIN), bounds, WINDOW_MARGIN);
}

/** The redraw interval while live. It is long, to save power in a page that stays open all day. */
export const LIVE_MS = 1_000;
/** The shortest redraw intervals: while the past is played, and while a simulation runs fast. */
const QUICKEST_MS = 40;
const QUICKEST_LIVE_MS = 100;
/** Up to this speed, a source counts as running in real time. It is above 1 as timers fire late. */
const REAL_TIME = 1.5;

/** Computes how long the timeline may sleep. */
export class RedrawInterval {
  #last: { readonly wall: number; readonly at: number; readonly liveTime: number } | undefined;

  /** Milliseconds until the next redraw; undefined if nothing visible moves. */
  next(wall: number, window: TimeWindow, situation: TimelineSituation): number | undefined {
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
