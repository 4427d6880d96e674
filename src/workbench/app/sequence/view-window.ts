/** The part of the sequence in view: its time, its orientation, and how far it is scrolled. */
import { type Instant, type Point, type Size, clamp } from "#viewer/core/base/index.ts";
import {
  type TimeBounds,
  type TimeWindow,
  WINDOW_MARGIN,
  isInWindow,
  keepInBounds,
  panWindow,
  spanOf,
  panToShow,
  windowPlacing,
  zoomWindow,
} from "#workbench/core/picture/axis/time-window.ts";
import {
  type SequenceOrientation,
  furthestScroll,
  laneSpacing,
  lanesThatFit,
  plotOf,
} from "#workbench/core/picture/sequence/index.ts";

/**
 * The time in view at first. It is short enough to tell an election's messages apart, and long
 * enough to show the election's cause.
 */
const FIRST_SPAN_MS = 6_000;
/** With reduced motion the window moves in steps of this length. */
const REDUCED_MOTION_STEP_MS = 500;
/** Where the live time lies in the window, from 0 to 1. The rest is room for the next messages. */
const LIVE_SHARE = 1 - WINDOW_MARGIN;
/** While playing, the playhead stays this share of the window away from both ends. */
const PLAYING_MARGIN = 0.3;
/** The fraction of the window that may lie outside the history when the viewer pans. */
const OVERHANG = 0.9;

/** Centres the window on an instant unless it is visible already, as it is when a viewer pauses. */
export function windowShowing(window: TimeWindow, at: Instant): TimeWindow {
  return isInWindow(window, at, WINDOW_MARGIN / 2)
    ? window
    : windowPlacing(at, 0.5, spanOf(window));
}

export class ViewWindow {
  window: TimeWindow = windowPlacing(0, LIVE_SHARE, FIRST_SPAN_MS);
  isFollowing = true;
  /** Whether idle time is folded, so that rows are shown instead of a time axis. */
  isFolded = false;
  scrolled = 0;
  orientation: SequenceOrientation = "down";
  readonly #size: () => Size;
  #playheadTime: Instant | undefined;
  #selected: string | undefined;

  constructor(size: () => Size) {
    this.#size = size;
  }

  get isAcross(): boolean {
    return this.orientation === "across";
  }

  /** The length of the plot along time, and the room across it. */
  get plotSize(): { readonly along: number; readonly across: number } {
    const { width, height } = plotOf(this.#size(), this.orientation);
    return this.isAcross ? { along: width, across: height } : { along: height, across: width };
  }

  spacing(lines: number): number {
    return laneSpacing(lines, this.plotSize.across, this.orientation);
  }

  /** How many of `count` lanes are visible at once. */
  lanesThatFit(count: number): number {
    return lanesThatFit(count, this.plotSize.across, this.orientation);
  }

  /** The time until a moving window has moved by a pixel of the screen, in milliseconds. */
  stepMs(pixelRatio: number, inSteps: boolean): number {
    const pixelMs = spanOf(this.window) / this.plotSize.along / pixelRatio;
    return inSteps ? REDUCED_MOTION_STEP_MS : clamp(pixelMs, 1, 1_000);
  }

  /** Scrolls to a node once it is selected. */
  showNode(selected: string | undefined, order: readonly string[]): void {
    if (selected === this.#selected) return;
    this.#selected = selected;
    const line = selected === undefined ? -1 : order.indexOf(selected);
    if (line >= 0) this.scrollToLine(line, order.length);
  }

  /** Limits the scroll position, so that the view doesn't go beyond the first or the last lane. */
  clampScroll(lines: number): void {
    const most = furthestScroll(lines, this.plotSize.across, this.spacing(lines));
    this.scrolled = clamp(this.scrolled, 0, most);
  }

  scrollToLine(line: number, lines: number): void {
    const spacing = this.spacing(lines);
    const least = (line + 1) * spacing - this.plotSize.across;
    this.scrolled = clamp(this.scrolled, least, line * spacing);
  }

  /**
   * Moves the window along with the playhead, which is at `now`. `isRunning` is false while paused,
   * and `inSteps` is for viewers who prefer reduced motion.
   */
  follow(now: Instant, isLive: boolean, isRunning: boolean, inSteps: boolean): void {
    if (this.isFollowing && isLive) {
      const at = inSteps ? Math.ceil(now / REDUCED_MOTION_STEP_MS) * REDUCED_MOTION_STEP_MS : now;
      this.window = windowPlacing(at, LIVE_SHARE, spanOf(this.window));
    } else if (!isLive && this.#playheadTime !== now) {
      // The playhead has moved in the past: keep it in view, unless the viewer has panned away
      // during playback.
      if (this.isFollowing || !isRunning) this.window = windowShowing(this.window, now);
      if (this.isFollowing && isRunning) this.window = panToShow(this.window, now, PLAYING_MARGIN);
    }

    this.#playheadTime = now;
  }

  /** Shows this window, kept within the bounds, and stops following the playhead. */
  move(window: TimeWindow, bounds: TimeBounds): void {
    this.isFollowing = false;
    this.window = keepInBounds(window, bounds, OVERHANG);
  }

  zoom(factor: number, share: number, bounds: TimeBounds): void {
    const next = zoomWindow(this.window, factor, share);
    if (this.isFollowing) {
      this.window = next;
    } else {
      this.move(next, bounds);
    }
  }

  /**
   * Pans by this many pixels. The folded view scrolls its rows itself, so there only the lanes
   * move.
   */
  pan(byX: number, byY: number, bounds: TimeBounds): void {
    const [along, across] = this.isAcross ? [byX, byY] : [byY, byX];
    this.scrolled -= across;
    if (along !== 0 && !this.isFolded) this.panTime(-along / this.plotSize.along, bounds);
  }

  /** Pans along the time axis by a fraction of the window. */
  panTime(share: number, bounds: TimeBounds): void {
    this.move(panWindow(this.window, share), bounds);
  }

  showAll(bounds: TimeBounds): void {
    const span = Math.max(1_000, bounds.to - bounds.from);
    this.move(windowPlacing(bounds.from + span / 2, 0.5, span * (1 + WINDOW_MARGIN)), bounds);
  }

  showBeginning(bounds: TimeBounds): void {
    this.move(windowPlacing(bounds.from, 0, spanOf(this.window)), bounds);
  }

  /** Where a point is along the window, from 0 to 1. */
  shareOf({ x, y }: Point): number {
    const plot = plotOf(this.#size(), this.orientation);
    return clamp(this.isAcross ? (x - plot.x) / plot.width : (y - plot.y) / plot.height, 0, 1);
  }
}
