/** Paints the texts and thin lines of the timeline. */
import { lettersThatFit } from "#viewer/core/cluster/index.ts";
import { type Palette, type ThemeName, FONT } from "#viewer/core/picture/theme/index.ts";
import { PROBLEM_COLORS } from "#workbench/core/picture/problems/problem-look.ts";
import {
  type PixelRange,
  type TimelineScene,
  type TimelineStrip,
  labelStart,
} from "#workbench/core/picture/timeline/index.ts";

type Context = CanvasRenderingContext2D;

const SIZE = 12;
/** The font size on the band of leaders when the timeline is folded to that band alone. */
const LARGE_SIZE = 14;
/** The gap between a node's name and its lane, in pixels. */
const NAME_GAP = 12;
/** The least gap between two labels on the time axis, in pixels. */
const TEXT_GAP = 6;
/**
 * The greatest width of a marker's name, in pixels. “1240 failed elections” and “m1 crashed: disk
 * full” fit.
 */
const MARKER_PX = 160;
/**
 * The spacing of a problem's label, in pixels: the padding `before` and `after` its text, and the
 * `edge` at the left that its background leaves uncovered.
 */
const PLATE = { edge: 4, before: 12, after: 8 };

export function paintTimelineText(
  context: Context,
  scene: TimelineScene,
  palette: Palette,
  colors: TimelineColors,
  scale: number,
): void {
  context.setTransform(scale, 0, 0, scale, 0, 0);
  context.textBaseline = "middle";
  if (scene.left > 0) writeNames(context, scene, palette);
  const taken = writeBand(context, scene, palette, colors);
  drawEnds(context, scene, palette);
  for (const { x } of scene.markers) drawLine(context, scene, x, palette.ink, 1, scene.lanes.y);
  writeProblems(context, scene, taken, palette, colors);
  drawLines(context, scene, palette, colors);
  if (scene.axis.height > 0) new AxisWriter(context, scene, palette, colors).write();
  context.setTransform(1, 0, 0, 1, 0, 0);
}

function middle({ y, height }: TimelineStrip): number {
  return y + height / 2 + 0.5;
}

function font(context: Context, weight = 400, size = SIZE): void {
  context.font = `${weight} ${size}px ${FONT}`;
}

/** Shortens a marker's name to as many of its first words as fit in `MARKER_PX`. */
function markerText(context: Context, text: string): string {
  const fits = (short: string): boolean => context.measureText(short).width <= MARKER_PX;
  if (fits(text)) return text;
  const letters = Array.from(text).slice(0, Math.ceil(MARKER_PX / 3));
  const starts = letters.map((_, length) => letters.slice(0, length).join("")).toReversed();
  const words = starts.filter((start) => text[start.length] === " ");
  const cuts = [...words, ...starts].map((start) => `${start.replace(/[ ,:;.]$/, "")}…`);
  return cuts.find(fits) ?? "…";
}

function writeNames(context: Context, scene: TimelineScene, palette: Palette): void {
  const right = scene.left - NAME_GAP;
  context.textAlign = "end";
  font(context);
  context.fillStyle = palette.muted;
  context.fillText(scene.bandLabel, right, middle(scene.band), right);
  const fits = (text: string): boolean => context.measureText(text).width <= right;
  for (const row of scene.rows) {
    context.fillStyle = row.type === "node" ? palette.ink : palette.muted;
    const letters = row.type === "node" ? lettersThatFit(row.label, scene.cutName, fits) : Infinity;
    context.fillText(scene.cutName(row.label, letters), right, middle(row), right);
  }
}

/**
 * Writes the labels of leaders and incidents on the timeline's top band. Returns the pixel ranges
 * that problems' labels must not cover.
 */
function writeBand(
  context: Context,
  scene: TimelineScene,
  palette: Palette,
  colors: TimelineColors,
): readonly PixelRange[] {
  const taken: PixelRange[] = scene.bars.filter(({ type }) => type !== "leader");
  font(context, 600, scene.axis.height > 0 ? SIZE : LARGE_SIZE);
  context.textAlign = "start";

  for (const bar of scene.bars) {
    const { type, texts, strip = scene.band } = bar;
    const { x0, x1 } = clearOfGrips(bar, scene);
    const from = x0 + (type === "leader" ? 12 : 8);
    const room = x1 - from - 4;

    // A long recording has hundreds of bars without any room, and measuring text is slow.
    if (room <= 0 || strip.height < SIZE) continue;
    const text = texts.find((each) => context.measureText(each).width <= room);
    if (text === undefined || text === "") continue;

    if (type === "leader" && strip === scene.band) {
      taken.push({ x0, x1: from + context.measureText(text).width });
    }

    if (type === "gap") {
      context.fillStyle = palette.surface;
      context.fillRect(from - 4, middle(strip) - 8.5, context.measureText(text).width + 8, 16);
    }

    const isOnInk = type === "leader" || type === "gap" || type === "expected";
    context.fillStyle = isOnInk ? palette.ink : colors.onAlarm;
    context.fillText(text, from, middle(strip));
  }

  return taken.toSorted((a, b) => a.x0 - b.x0);
}

/** A folded timeline has the range's grips on its band. Returns a bar's widest part without one. */
function clearOfGrips(bar: PixelRange, { timeRange, axis }: TimelineScene): PixelRange {
  if (timeRange === undefined || axis.height > 0) return bar;
  const grips = [timeRange.x0, timeRange.x1].filter((x) => x > bar.x0 && x < bar.x1);
  const parts = [bar.x0, ...grips].map((x0, index) => ({ x0, x1: grips[index] ?? bar.x1 }));
  return parts.reduce((a, b) => (b.x1 - b.x0 > a.x1 - a.x0 ? b : a));
}

/**
 * Writes each problem's label, on a filled background, in the problem's band. `taken` has the
 * sorted pixel ranges of the leaders' band that are already in use.
 */
function writeProblems(
  context: Context,
  scene: TimelineScene,
  taken: readonly PixelRange[],
  palette: Palette,
  colors: TimelineColors,
): void {
  for (const band of scene.problems) {
    for (const text of band.texts) {
      const width = Math.ceil(context.measureText(text).width) + PLATE.before + PLATE.after;
      const start =
        band.row === undefined ? findFirstGap(band, taken, width) : labelStart(scene, band, width);
      if (start === undefined) continue;

      const x = Math.round(start);
      const inset = band.row === undefined ? 3 : 1;
      context.fillStyle = colors.problem.soft;

      context.fillRect(
        x + PLATE.edge,
        band.y + inset,
        width - PLATE.edge - 1,
        band.height - 2 * inset,
      );

      context.fillStyle = palette.alarm;
      context.fillText(text, x + PLATE.before, middle(band));
      break;
    }
  }
}

function findFirstGap(
  within: PixelRange,
  taken: readonly PixelRange[],
  width: number,
): number | undefined {
  let from = within.x0;
  for (const { x0, x1 } of taken) if (x0 < from + width) from = Math.max(from, x1);
  return from + width <= within.x1 ? from : undefined;
}

/** Draws a line at both ends of the marked time range and of the playback loop. */
function drawEnds(context: Context, scene: TimelineScene, palette: Palette): void {
  const { lanes } = scene;
  context.fillStyle = palette.selection;
  for (const range of [scene.timeRange, scene.loop]) {
    if (range === undefined) continue;
    context.fillRect(Math.round(range.x0), lanes.y - 4, 2, lanes.height + 4);
    context.fillRect(Math.round(range.x1) - 2, lanes.y - 4, 2, lanes.height + 4);
  }
}

/**
 * Whether `x` is on the time axis. It allows half a pixel for rounding errors, because the live
 * time is exactly at the right edge.
 */
function isInView({ left, columns }: TimelineScene, x: number): boolean {
  return x > left - 0.5 && x < left + columns + 0.5;
}

/** Draws vertical lines at the pointer, the live time and the playhead, with the last on top. */
function drawLines(
  context: Context,
  scene: TimelineScene,
  palette: Palette,
  colors: TimelineColors,
): void {
  drawLine(context, scene, scene.hoverX, palette.muted, 1);
  if (scene.hasNow) drawLine(context, scene, scene.liveX, colors.now, 2);
  drawLine(context, scene, scene.playhead?.x, palette.ink, 2);
}

function drawLine(
  context: Context,
  scene: TimelineScene,
  x: number | undefined,
  color: string,
  width: number,
  top = 0,
): void {
  if (x === undefined || !isInView(scene, x)) return;
  const { left, columns, axis } = scene;
  context.fillStyle = color;
  // Keeps the whole line visible at the right edge.
  context.fillRect(Math.min(Math.round(x), left + columns - width), top, width, axis.y + 4 - top);
}

function fillRounded(
  context: Context,
  color: string,
  box: readonly [x: number, y: number, width: number, height: number],
  radius: number,
): void {
  context.fillStyle = color;
  context.beginPath();
  context.roundRect(...box, radius);
  context.fill();
}

/** Writes the most important texts of the axis first, and leaves out any that would overlap. */
class AxisWriter {
  readonly #context: Context;
  readonly #scene: TimelineScene;
  readonly #palette: Palette;
  readonly #colors: TimelineColors;
  readonly #taken: [x0: number, x1: number][] = [];

  constructor(context: Context, scene: TimelineScene, palette: Palette, colors: TimelineColors) {
    this.#context = context;
    this.#scene = scene;
    this.#palette = palette;
    this.#colors = colors;
  }

  write(): void {
    const { playhead, memory, markers, ticks, liveX, hasNow } = this.#scene;
    const { ink, surface, muted } = this.#palette;
    font(this.#context, 600);
    this.#context.textAlign = "center";
    if (playhead !== undefined) this.#text(playhead.x, playhead.text, this.#colors.onAlarm, ink);
    if (hasNow) this.#text(liveX, "now", this.#colors.now);

    for (const { x, text } of markers) {
      this.#text(x, markerText(this.#context, text), ink, surface, ink);
    }

    font(this.#context);
    this.#textNear(memory.x, memory.text, muted);
    for (const { x, text } of ticks) this.#text(x, text, muted);
  }

  /**
   * Writes a label at `at`. If another label is there, often the playhead's, it goes beside that.
   */
  #textNear(at: number, text: string, color: string): void {
    if (!isInView(this.#scene, at)) return;
    const reach = this.#context.measureText(text).width / 2 + TEXT_GAP + 1;
    const beside = this.#taken
      .filter(([from, to]) => at > from - reach && at < to + reach)
      .flatMap(([from, to]) => [from - reach, to + reach]);
    for (const x of [at, ...beside]) if (this.#text(x, text, color)) return;
  }

  /**
   * Writes a label centred on `at`, but kept within the timeline. Returns whether there was room.
   */
  #text(at: number, text: string, color: string, plate?: string, border?: string): boolean {
    const { left, columns, axis } = this.#scene;
    const context = this.#context;
    const right = left + columns;
    if (text === "" || !isInView(this.#scene, at)) return false;

    const width = context.measureText(text).width + (plate === undefined ? 0 : 12);
    const x0 = Math.round(Math.max(left, Math.min(right - width, at - width / 2)));
    if (this.#taken.some(([from, to]) => x0 < to + TEXT_GAP && x0 + width > from - TEXT_GAP)) {
      return false;
    }

    this.#taken.push([x0, x0 + width]);
    if (plate !== undefined) {
      fillRounded(context, border ?? plate, [x0, axis.y + 2, width, 18], 4);
      fillRounded(context, plate, [x0 + 1, axis.y + 3, width - 2, 16], 3);
    }

    context.fillStyle = color;
    context.fillText(text, x0 + width / 2, axis.y + 11.5);
    return true;
  }
}

/** The timeline's colours in addition to the theme's. A test compares them with the page's. */
export interface TimelineColors {
  /** The background of a leader's bar. Text in the theme's `ink` colour must be readable on it. */
  readonly leaderTint: string;
  readonly now: string;
  readonly grid: string;
  /** The colour of text on a background in the theme's `alarm` or `ink` colour. */
  readonly onAlarm: string;
  readonly problem: (typeof PROBLEM_COLORS)[ThemeName];
}

export const TIMELINE_COLORS: Readonly<Record<ThemeName, TimelineColors>> = {
  light: {
    leaderTint: "#f6e7cd",
    now: "#007a55",
    grid: "#e2ded5",
    onAlarm: "#ffffff",
    problem: PROBLEM_COLORS.light,
  },
  dark: {
    leaderTint: "#4a3b1e",
    now: "#33c795",
    grid: "#2a2e37",
    onAlarm: "#15171c",
    problem: PROBLEM_COLORS.dark,
  },
};
