/**
 * Caches the sequence's arrows on strips: off-screen canvases that each cover a slice of time. As
 * the view moves, the strips are copied to their new positions, and only those that come into view
 * are drawn. Without a GPU, drawing even a few hundred arrows anew takes longer than a frame.
 */
import { type Point, instant } from "#viewer/core/base/index.ts";
import {
  type Arrows,
  type SequenceAxes,
  type SequenceComposer,
  type SequenceInput,
  type ArrowLabels,
  type TimeWindow,
  arrowUnder,
  axesOf,
  createArrows,
  divisionMs,
} from "#workbench/core/picture/sequence/index.ts";
import { type ArrowStyle, paintArrows } from "./paint-arrows.ts";

interface ArrowStrip extends StripImage {
  readonly arrows: Arrows;
  /**
   * The event log's next sequence number and latest time when the strip was drawn. They tell
   * whether the strip is out of date.
   */
  readonly next: number;
  readonly last: number;
  usedAt: number;
}

interface StripFrame {
  readonly context: CanvasRenderingContext2D;
  readonly composer: SequenceComposer;
  readonly input: SequenceInput;
  readonly style: ArrowStyle;
  /** Device pixels per CSS pixel. */
  readonly ratio: number;
  /** Collects the labels of arrows that stand for several messages. */
  readonly labels: ArrowLabels;
  /** The time of this frame, from `performance.now()`. */
  readonly now: number;
}

/** The position of a strip in device pixels, and the instant at its beginning. */
interface StripTarget {
  readonly at: number;
  readonly long: number;
  readonly fromMs: number;
  readonly devicePx: number;
  /** How far to shift an old image across the lanes, given where its first lane was drawn. */
  readonly shift: (firstLane: number) => number;
}

/**
 * The length of a strip in divisions, the time slots within which repeated messages merge into one
 * arrow. It is a whole number, so that no division lies on two strips.
 */
const DIVISIONS = 8;
/**
 * A strip also draws arrows this far beyond its ends, so that those on an edge are on both strips.
 */
const PAD_PX = 16;
/** The number of strips that are kept outside of the window. */
const SPARE = 6;
/** With more arrows than this, zooming scales the cached strips, and redraws them once it stops. */
const HEAVY = 1_500;
const REST_MS = 90;
/** How long each frame may spend on redrawing strips that are shown stretched after a zoom. */
const BUDGET_MS = 5;

export class ArrowStrips {
  #strips = new Map<number, ArrowStrip>();
  readonly #stale = new StaleStrips();
  /** The values that the cached strips depend on (see `keyOf`). If one changes, all are redrawn. */
  #key: readonly unknown[] = [];
  #scale = 0;
  #firstLane = 0;
  #frame = 0;
  #zoomedAt = -Infinity;
  /** The strips of the last frame and their positions, in CSS pixels. */
  #visible: { readonly strip: ArrowStrip; readonly at: number; readonly long: number }[] = [];
  #isAcross = true;
  events = 0;
  leftOut = 0;

  /**
   * Whether some strips are shown as stretched old images, so that another frame must redraw them.
   */
  get isRough(): boolean {
    return !this.#stale.isEmpty;
  }

  paint(frame: StripFrame): void {
    const { context, input, ratio, labels } = frame;
    const axes = axesOf(input);
    this.#forget(keyOf(frame, axes), axes, frame.now);
    this.#frame += 1;
    this.#visible = [];
    this.#isAcross = axes.orientation === "across";
    const devicePx = axes.msPerPx / ratio;
    const long = (divisionMs(axes.msPerPx) * DIVISIONS) / devicePx;

    // Positions are rounded to whole device pixels since the source began, so no strip is blurred.
    const begin = Math.round(input.window.from / devicePx);
    const length = Math.round((input.window.to - input.window.from) / devicePx);
    const origin = Math.round(axes.origin * ratio);
    const counts = { events: 0, leftOut: 0, isWhole: true };
    const started = performance.now();
    for (let n = Math.floor(begin / long); n * long < begin + length; n++) {
      const from = Math.round(n * long);
      const to = Math.round((n + 1) * long);
      const at = origin + from - begin;
      const mayDraw = performance.now() - started < BUDGET_MS;
      const strip = this.#strip(n, from, to, frame, axes, mayDraw);
      if (!("arrows" in strip)) {
        counts.isWhole = false;
        const shift = (first: number): number => Math.round((axes.firstLane - first) * ratio);
        const into = { at, long: to - from, fromMs: from * devicePx, devicePx, shift };
        this.#drawScaled(context, strip, into);
        continue;
      }

      strip.usedAt = this.#frame;
      if (this.#isAcross) {
        context.drawImage(strip.canvas, at, 0);
      } else {
        context.drawImage(strip.canvas, 0, at);
      }

      const place = at / ratio;
      this.#visible.push({ strip, at: place, long: (to - from) / ratio });
      labels.add(strip.arrows, this.#isAcross ? place : 0, this.#isAcross ? 0 : place);
      const { leftOut } = strip.arrows;
      counts.events += eventsIn(strip, input.window) + leftOut;
      counts.leftOut += leftOut;
    }

    this.#forgetUnused();
    if (!counts.isWhole) return;

    this.#stale.clear();
    this.events = counts.events;
    this.leftOut = counts.leftOut;
  }

  under({ x, y }: Point): { readonly arrow: number; readonly arrows: Arrows } | undefined {
    for (const { strip, at, long } of this.#visible) {
      const point = this.#isAcross ? { x: x - at, y } : { x, y: y - at };
      const along = this.#isAcross ? point.x : point.y;
      if (along < -PAD_PX || along > long + PAD_PX) continue;
      const arrow = arrowUnder(strip.arrows, point);
      if (arrow !== undefined) return { arrow, arrows: strip.arrows };
    }
    return undefined;
  }

  /**
   * Returns strip number `n`, and draws it if it is missing or out of date. During a zoom, or when
   * the frame has no time left, it may return older images to stretch into its place instead.
   */
  #strip(
    n: number,
    from: number,
    to: number,
    frame: StripFrame,
    axes: SequenceAxes,
    mayDraw: boolean,
  ): ArrowStrip | readonly StripImage[] {
    const { eventLog } = frame.input;
    const devicePx = axes.msPerPx / frame.ratio;
    const known = this.#strips.get(n);

    // A cached strip is still valid if no event has arrived since, or if it ends before the last
    // event that was known then, because new events are always later.
    const isCurrent = known?.next === eventLog.next || (known && known.to <= known.last);
    if (known !== undefined && isCurrent === true) return known;

    if (known === undefined && !(mayDraw && frame.now - this.#zoomedAt > REST_MS)) {
      const pieces = this.#stale.covering(from * devicePx, to * devicePx);
      if (pieces !== undefined) return pieces;
    }

    const strip = drawn(from, to, frame, axes, known);
    this.#strips.set(n, strip);
    return strip;
  }

  #drawScaled(
    context: CanvasRenderingContext2D,
    pieces: readonly StripImage[],
    into: StripTarget,
  ): void {
    const { at, long, fromMs, devicePx, shift } = into;
    const { width, height } = context.canvas;
    context.save();
    context.beginPath();

    if (this.#isAcross) {
      context.rect(at, 0, long, height);
    } else {
      context.rect(0, at, width, long);
    }

    context.clip();
    for (const { canvas, from, to, firstLane } of pieces) {
      const place = at + (from - fromMs) / devicePx;
      const size = (to - from) / devicePx;
      const across = shift(firstLane);
      if (this.#isAcross) {
        context.drawImage(canvas, place, across, size, canvas.height);
      } else {
        context.drawImage(canvas, across, place, canvas.width, size);
      }
    }

    context.restore();
  }

  #forget(key: readonly unknown[], { msPerPx, firstLane }: SequenceAxes, now: number): void {
    const isOther = !key.every((part, i) => part === this.#key[i]);
    if (isOther) {
      this.#stale.clear();
    } else if (msPerPx !== this.#scale || firstLane !== this.#firstLane) {
      const drawn = [...this.#strips.values()];
      const arrows = drawn.reduce((sum, strip) => sum + strip.arrows.count, 0);
      if (arrows > HEAVY || this.isRough) {
        this.#stale.add(drawn);
        this.#zoomedAt = now;
      }
    } else {
      return;
    }

    this.#key = key;
    this.#scale = msPerPx;
    this.#firstLane = firstLane;
    this.#strips = new Map();
  }

  #forgetUnused(): void {
    const spare = this.#strips.size - this.#visible.length - SPARE;
    if (spare <= 0) return;
    const unused = [...this.#strips].filter(([, { usedAt }]) => usedAt !== this.#frame);
    for (const [n] of unused.toSorted(([, a], [, b]) => a.usedAt - b.usedAt).slice(0, spare)) {
      this.#strips.delete(n);
    }
  }
}

/**
 * Counts the events of a strip that lie in the window. An arrow on a strip's edge is drawn on two
 * strips, so it counts only for the one that contains its middle.
 */
function eventsIn({ arrows, from, to }: ArrowStrip, window: TimeWindow): number {
  const begin = Math.max(from, window.from);
  const end = Math.min(to, window.to);
  let events = 0;
  for (let n = 0; n < arrows.count; n++) {
    const middle = ((arrows.first[n] ?? 0) + (arrows.last[n] ?? 0)) / 2;
    if (middle >= begin && middle < end) events += arrows.repeats[n] ?? 1;
  }
  return events;
}

/**
 * Draws a strip. `from` and `to` are in device pixels since the source began. The canvas of `old`
 * is reused.
 */
function drawn(
  from: number,
  to: number,
  frame: StripFrame,
  axes: SequenceAxes,
  old?: ArrowStrip,
): ArrowStrip {
  const { composer, input, style, ratio } = frame;
  const { eventLog, size } = input;
  const devicePx = axes.msPerPx / ratio;
  const isAcross = axes.orientation === "across";
  const canvas = old?.canvas ?? document.createElement("canvas");
  const arrows = old?.arrows ?? createArrows();
  canvas.width = isAcross ? to - from : Math.round(size.width * ratio);
  canvas.height = isAcross ? Math.round(size.height * ratio) : to - from;
  const pad = PAD_PX * axes.msPerPx;
  const range = { from: instant(from * devicePx - pad), to: instant(to * devicePx + pad) };
  const own = { ...axes, from: instant(from * devicePx), origin: 0 };
  composer.composeArrows(arrows, input, own, range);
  const context = canvas.getContext("2d");
  if (context !== null) {
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    paintArrows(context, arrows, style, ratio);
  }

  return {
    canvas,
    arrows,
    from: from * devicePx,
    to: to * devicePx,
    firstLane: axes.firstLane,
    next: eventLog.next,
    last: eventLog.lastAt,
    usedAt: 0,
  };
}

/** Everything that changes the look of the arrows, apart from their position. */
function keyOf({ input, style, ratio }: StripFrame, axes: SequenceAxes): readonly unknown[] {
  const { eventLog, order, matcher, size } = input;
  const across = axes.orientation === "across" ? size.height : size.width;
  const { orientation, spacing } = axes;
  const { theme } = style;
  return [eventLog, eventLog.cuts, order, matcher, across, orientation, spacing, theme, ratio];
}

export interface StripImage {
  readonly canvas: HTMLCanvasElement;
  /** The time that the image covers, in milliseconds since the source began. */
  readonly from: number;
  readonly to: number;
  /** The position of the first lane when it was drawn, in CSS pixels. */
  readonly firstLane: number;
}

/** The number of zoom levels that are kept. */
const GENERATIONS = 3;

/** Keeps the strips of earlier zoom levels, to be shown stretched until new ones are drawn. */
export class StaleStrips {
  #generations: (readonly StripImage[])[] = [];

  get isEmpty(): boolean {
    return this.#generations.length === 0;
  }

  clear(): void {
    this.#generations = [];
  }

  add(pieces: readonly StripImage[]): void {
    if (pieces.length === 0) return;
    const sorted = pieces.toSorted((a, b) => a.from - b.from);
    this.#generations = [sorted, ...this.#generations].slice(0, GENERATIONS);
  }

  /** The images of one zoom level, if they cover the whole range. */
  covering(from: number, to: number): readonly StripImage[] | undefined {
    for (const pieces of this.#generations) {
      const inside = pieces.filter((piece) => piece.to > from && piece.from < to);
      let until = from;
      // Allow a gap of 1 % of the range between two images, for rounding.
      const slack = (to - from) * 0.01;
      for (const piece of inside) {
        if (piece.from <= until + slack) until = Math.max(until, piece.to);
      }
      if (until >= to - slack) return inside;
    }

    return undefined;
  }
}
