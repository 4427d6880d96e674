/** Paints the timeline: first its areas into a pixel buffer, then its texts and thin lines. */
import {
  CUT_OFF,
  STATUS_BY_PRIORITY,
  withoutCutOff,
} from "#workbench/core/history/detect/tracks/index.ts";
import {
  type FillPattern,
  PALETTES,
  type Palette,
  STATUS_STYLES,
  type ThemeName,
} from "#viewer/core/picture/theme/index.ts";
import { type TimelineStrip, type TimelineScene } from "#workbench/core/picture/timeline/index.ts";
import { mixPixels, pixelOf } from "#viewer/app/paint/index.ts";
import { type Area, type Pixels, fillArea } from "./pixels.ts";
import { TIMELINE_COLORS, type TimelineColors, paintTimelineText } from "./text-painter.ts";

interface TimelinePainter {
  /** Sizes in CSS pixels; `ratio` is device pixels per CSS pixel. */
  resize(width: number, height: number, ratio: number): void;
  paint(scene: TimelineScene, theme: ThemeName): void;
}

export function createTimelinePainter(canvas: HTMLCanvasElement): TimelinePainter {
  // `willReadFrequently` keeps the canvas in main memory instead of on the graphics card, which
  // suits pixels that a script writes.
  const context = canvas.getContext("2d", { alpha: false, willReadFrequently: true });
  let image = new ImageData(1, 1);
  let pixels: Pixels = { data: new Uint32Array(1), width: 1, height: 1, unit: 1 };
  let scale = 1;

  return {
    resize(width, height, ratio) {
      const across = Math.max(1, Math.round(width * ratio));
      const down = Math.max(1, Math.round(height * ratio));
      scale = ratio;
      if (across === pixels.width && down === pixels.height) return;
      canvas.width = across;
      canvas.height = down;
      image = new ImageData(across, down);
      const unit = Math.max(1, Math.round(ratio));
      pixels = { data: new Uint32Array(image.data.buffer), width: across, height: down, unit };
    },
    paint(scene, theme) {
      const palette = PALETTES[theme];
      const colors = TIMELINE_COLORS[theme];
      drawAll(pixels, scene, palette, colors, scale);
      context?.putImageData(image, 0, 0);
      if (context !== null) paintTimelineText(context, scene, palette, colors, scale);
    },
  };
}

type FillStrip = (
  x0: number,
  x1: number,
  strip: TimelineStrip,
  color: number,
  pattern?: FillPattern,
) => void;

/** The height of a leader's bar in its lane. The other roles are thinner, or have a pattern. */
const LANE_PX = 8;
/** The thickness of the gold edges of a leader's bar in the top band: at its left, and below it. */
const EDGE_PX = 4;
const UNDERLINE_PX = 2;
/** The height of the line over the leaders' band that marks a problem in a working cluster. */
const OVERLINE_PX = 3;
/** The height of the toothed edges of a bar that shows trouble. */
const TEETH_PX = 3;

function drawAll(
  pixels: Pixels,
  scene: TimelineScene,
  palette: Palette,
  colors: TimelineColors,
  scale: number,
): void {
  const surface = pixelOf(palette.surface);
  pixels.data.fill(surface);
  const { left, columns, lanes, memory } = scene;
  const fill: FillStrip = (x0, x1, strip, color, pattern = "solid") => {
    fillArea(pixels, areaOf(x0, x1, strip, scale), color, pattern);
  };
  const muted = mixPixels(pixelOf(palette.muted), surface, 0.45);
  if (memory.text !== "") fill(left, Math.min(left + columns, memory.x), lanes, muted, "hatch");

  for (const { x } of scene.ticks) {
    const at = Math.round(x);
    if (at >= left) fill(at, at + 1, lanes, pixelOf(colors.grid));
  }

  const tint = mixPixels(pixelOf(palette.selection), surface, 0.08);
  for (const range of [scene.timeRange, scene.loop]) {
    if (range !== undefined) fill(range.x0, range.x1, lanes, tint);
  }

  for (const { x0, x1, row } of scene.gaps) {
    const strip = scene.rows[row];
    if (strip !== undefined) fill(x0, x1, strip, muted, "hatch");
  }

  for (const band of scene.problems) fill(band.x0, band.x1, band, pixelOf(colors.problem.soft));
  drawLanes(fill, scene, palette);
  drawBand(fill, scene, palette, colors);
  drawProblemOutlines(fill, scene, palette, colors);
}

/** Outlines each problem, with a thick edge where it begins. */
function drawProblemOutlines(
  fill: FillStrip,
  { problems }: TimelineScene,
  palette: Palette,
  colors: TimelineColors,
): void {
  const alarm = pixelOf(palette.alarm);
  const line = pixelOf(colors.problem.line);
  for (const { x0, x1, y, height, row } of problems) {
    if (row === undefined) {
      // A problem without a row is a thin line above the leaders' names. If it is too brief to be
      // seen that way, it takes the band's full height.
      const strip = { y, height: x1 - x0 > EDGE_PX ? OVERLINE_PX : height };
      fill(x0 - 1, x1 + 1, { y, height: strip.height + 1 }, pixelOf(palette.surface));
      fill(x0, x1, strip, alarm);
      continue;
    }

    for (const top of [y, y + height - 1]) fill(x0, x1, { y: top, height: 1 }, line);
    fill(x1 - 1, x1, { y, height }, line);
    fill(x0, Math.min(x1, x0 + EDGE_PX), { y, height }, alarm);
  }
}

function areaOf(x0: number, x1: number, { y, height }: TimelineStrip, scale: number): Area {
  return {
    x0: Math.round(x0 * scale),
    x1: Math.round(x1 * scale),
    y0: Math.round(y * scale),
    y1: Math.round((y + height) * scale),
  };
}

function drawLanes(fill: FillStrip, { runs, rows }: TimelineScene, palette: Palette): void {
  const styles = STATUS_BY_PRIORITY.map((status) => ({
    color: pixelOf(palette.status[status]),
    pattern: STATUS_STYLES[status].timelinePattern ?? "line",
  }));

  const alarm = mixPixels(pixelOf(palette.alarm), pixelOf(palette.surface), 0.6);
  for (let n = 0; n < runs.count; n += 1) {
    const row = rows[runs.row[n] ?? 0];
    const code = runs.code[n] ?? 0;
    const style = styles[withoutCutOff(code)];
    if (row === undefined || style === undefined) continue;
    if (code >= CUT_OFF) fill(runs.x0[n] ?? 0, runs.x1[n] ?? 0, row, alarm, "close-hatch");
    const strip = { y: row.y + Math.floor((row.height - LANE_PX) / 2), height: LANE_PX };
    fill(runs.x0[n] ?? 0, runs.x1[n] ?? 0, strip, style.color, style.pattern);
  }
}

/**
 * Draws the top band, which shows who led. Leaders get a pale tint, so that only trouble stands out
 * in a strong colour.
 */
function drawBand(
  fill: FillStrip,
  { band, lanes, bars }: TimelineScene,
  palette: Palette,
  colors: TimelineColors,
): void {
  const leader = pixelOf(palette.status.leader);
  const surface = pixelOf(palette.surface);
  for (const { type, x0, x1, strip = band } of bars) {
    if (type === "leader") {
      const bottom = { y: strip.y + strip.height - UNDERLINE_PX, height: UNDERLINE_PX };
      fill(x0, x1, strip, pixelOf(colors.leaderTint));
      fill(x0, Math.min(x1, x0 + EDGE_PX), strip, leader);
      fill(x0, x1, bottom, leader);
    } else if (type === "gap") {
      const whole = { y: band.y, height: lanes.y + lanes.height - band.y };
      fill(x0, x1, whole, surface);
      fill(x0, x1, whole, mixPixels(pixelOf(palette.muted), surface, 0.6), "close-hatch");
    } else if (type === "expected") {
      fill(x0, x1, band, pixelOf(colors.grid));
    } else {
      fill(x0, x1, band, pixelOf(palette.alarm));
      // To colour-blind eyes the alarm's red is the leader's gold, so trouble also has teeth.
      for (const y of [band.y, band.y + band.height - TEETH_PX]) {
        fill(x0 + 2, x1 - 2, { y, height: TEETH_PX }, surface, "teeth");
      }
    }
  }
}
