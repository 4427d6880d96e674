/** The part of the diagram in view: its time, its orientation, and how far it is scrolled. */
import { type Instant, type Point, type Size, clamp, instant } from "../../../core/base/index.ts";
import {
  type DiagramOrientation,
  type TimeWindow,
  windowAround,
  liveWindow,
  furthestScroll,
  keepInView,
  panWindow,
  plotOf,
  windowShowing,
  laneSpacing,
  lanesThatFit,
  spanOf,
  zoomWindow,
} from "../../../core/picture/diagram/index.ts";

/** From the beginning of the history to the newest instant. */
export interface TimeBounds {
  readonly from: Instant;
  readonly liveTime: Instant;
}

/** The names of an election are apart, and its cause is in view. */
const FIRST_SPAN_MS = 6_000;
/** With reduced motion the window moves in steps of this length. */
const REDUCED_MOTION_STEP_MS = 500;

export class ViewWindow {
  window: TimeWindow = liveWindow(instant(0), FIRST_SPAN_MS);
  isFollowing = true;
  scrolled = 0;
  orientation: DiagramOrientation = "down";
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
  get room(): { readonly along: number; readonly across: number } {
    const { width, height } = plotOf(this.#size(), this.orientation);
    return this.isAcross ? { along: width, across: height } : { along: height, across: width };
  }

  spacing(lines: number): number {
    return laneSpacing(lines, this.room.across, this.orientation);
  }

  /** How many of so many lines are in view at once. */
  lanesThatFit(count: number): number {
    return lanesThatFit(count, this.room.across, this.orientation);
  }

  /** The time until a moving window has moved by a pixel of the screen, in milliseconds. */
  stepMs(pixelRatio: number, inSteps: boolean): number {
    const pixelMs = spanOf(this.window) / this.room.along / pixelRatio;
    return inSteps ? REDUCED_MOTION_STEP_MS : clamp(pixelMs, 1, 1_000);
  }

  /** Scrolls to a node once it is selected. */
  showNode(selected: string | undefined, order: readonly string[]): void {
    if (selected === this.#selected) return;
    this.#selected = selected;
    const line = selected === undefined ? -1 : order.indexOf(selected);
    if (line >= 0) this.scrollToLine(line, order.length);
  }

  /** Keeps the last line in view. */
  clampScroll(lines: number): void {
    const most = furthestScroll(lines, this.room.across, this.spacing(lines));
    this.scrolled = clamp(this.scrolled, 0, most);
  }

  scrollToLine(line: number, lines: number): void {
    const spacing = this.spacing(lines);
    const least = (line + 1) * spacing - this.room.across;
    this.scrolled = clamp(this.scrolled, least, line * spacing);
  }

  /** Moves the window along with the playhead at `now`; `isRunning`: time goes by. */
  follow(now: Instant, isLive: boolean, isRunning: boolean, inSteps: boolean): void {
    if (this.isFollowing && isLive) {
      const at = inSteps ? Math.ceil(now / REDUCED_MOTION_STEP_MS) * REDUCED_MOTION_STEP_MS : now;
      this.window = liveWindow(instant(at), spanOf(this.window));
    } else if (!isLive && this.#playheadTime !== now) {
      // A viewer who moves the playhead wants to see it.
      if (this.isFollowing || !isRunning) this.window = windowShowing(this.window, now);
      if (this.isFollowing && isRunning) this.window = windowAround(this.window, now);
    }
    this.#playheadTime = now;
  }

  /** Ends following. */
  move(window: TimeWindow, { from, liveTime }: TimeBounds): void {
    this.isFollowing = false;
    this.window = keepInView(window, from, liveTime);
  }

  zoom(factor: number, share: number, bounds: TimeBounds): void {
    const next = zoomWindow(this.window, factor, share);
    if (this.isFollowing) this.window = next;
    else this.move(next, bounds);
  }

  /** By pixels. */
  pan(byX: number, byY: number, bounds: TimeBounds): void {
    const [along, across] = this.isAcross ? [byX, byY] : [byY, byX];
    this.scrolled -= across;
    if (along !== 0) this.panTime(-along / this.room.along, bounds);
  }

  /** Along time, by pixels. */
  panAlongTime(by: number, bounds: TimeBounds): void {
    this.panTime(-by / this.room.along, bounds);
  }

  /** By a share of the window. */
  panTime(share: number, bounds: TimeBounds): void {
    this.move(panWindow(this.window, share * spanOf(this.window)), bounds);
  }

  showAll(bounds: TimeBounds): void {
    const span = Math.max(1_000, bounds.liveTime - bounds.from);
    const [from, to] = [bounds.from - span * 0.02, bounds.from + span * 1.02];
    this.move({ from: instant(from), to: instant(to) }, bounds);
  }

  showBeginning(bounds: TimeBounds): void {
    const span = spanOf(this.window);
    this.move({ from: bounds.from, to: instant(bounds.from + span) }, bounds);
  }

  /** Where a point is along the window, from 0 to 1. */
  shareOf({ x, y }: Point): number {
    const plot = plotOf(this.#size(), this.orientation);
    return clamp(this.isAcross ? (x - plot.x) / plot.width : (y - plot.y) / plot.height, 0, 1);
  }
}
