/** Paints the sequence around its arrows: time labels, lanes, names, words and the playhead. */
import {
  type ArrowLabel,
  type CutName,
  type SequenceLane,
  type SequenceScene,
  type RowsScene,
  wordEdges,
  laneText,
  lettersThatFit,
} from "#workbench/core/picture/sequence/index.ts";
import { type Pen, type TextFont, type Tracer, traceLine } from "#viewer/core/picture/pen/pen.ts";
import { paintKindSymbol, paintStatusIcon } from "#viewer/core/picture/pen/icons.ts";
import {
  PALETTES,
  type Palette,
  lineStyleOf,
  type ThemeName,
} from "#viewer/core/picture/theme/index.ts";
import { measuredWidth } from "#viewer/app/paint/index.ts";

export interface SequenceStyle {
  readonly theme: ThemeName;
  /** The data is out of date and must not look live. */
  readonly greyed: boolean;
}

/**
 * Paints the arrows for `paintSequence`. The canvas copies them from cached strips, while an SVG
 * file draws each one with a title.
 */
interface ArrowLayer {
  /** Paints all arrows, and returns the labels of those that stand for several messages. */
  paintAll(): readonly ArrowLabel[];
  paintSelected(): void;
}

/** Shapes may reach this far beyond the plot. */
const PAD = 8;
const ICON_SCALE = 0.7;
const FLAG = { width: 80, height: 20, corner: 4 };
/**
 * Where the label with the playhead's time is centred: this far from the left edge if time runs
 * down, or this far above the plot if it runs across.
 */
const FLAG_AT = { down: 42, across: 14 } as const;

/** Paints the sequence on its time axis. The caller has painted the background. */
export function paintSequence(
  pen: Pen,
  scene: SequenceScene,
  { theme, greyed }: SequenceStyle,
  arrows: ArrowLayer,
): void {
  const palette = PALETTES[theme];
  paintTicks(pen, scene, palette);

  pen.group({ clip: clipOf(scene) }, () => {
    const labels = arrows.paintAll();
    // Lanes go on top, or many arrows would hide them.
    for (const lane of scene.lanes) paintLane(pen, scene, lane, palette);
    arrows.paintSelected();
    const halo = { color: palette.background, width: 3 };
    const look = { size: 11, color: palette.ink, isCentered: true, halo };
    for (const { x, y, text } of labels) pen.text(text, x, y, look);
    fadeFuture(pen, scene, palette);
    paintRemarks(pen, scene, palette);
  });

  if (greyed) pen.rect({ x: 0, y: 0, ...scene.size }, palette.background, 0.5);
  paintMargins(pen, scene, theme);
  paintPlayhead(pen, scene, theme);
}

/** The area to clip to: the plot up to the live time, which cuts off arrows still in flight. */
function clipOf({ plot, size, livePosition, orientation }: SequenceScene): SequenceScene["plot"] {
  const length = (from: number, available: number): number =>
    Math.max(0, Math.min(available, livePosition - from) + 2 * PAD);
  const x = plot.x - PAD;
  return orientation === "across"
    ? { x, y: plot.y - 4, width: length(plot.x, plot.width), height: size.height }
    : { x, y: plot.y - PAD, width: size.width, height: length(plot.y, plot.height) };
}

/** Adds a line across all lanes to the path, at the position `at` on the time axis. */
function traceInstant(path: Tracer, { orientation, plot }: SequenceScene, at: number): void {
  if (orientation === "across") {
    traceLine(path, at, plot.y, at, plot.y + plot.height);
  } else {
    traceLine(path, plot.x, at, plot.x + plot.width, at);
  }
}

function paintTicks(pen: Pen, scene: SequenceScene, palette: Palette): void {
  const trace = (path: Tracer): void => {
    for (const { position } of scene.ticks) traceInstant(path, scene, Math.round(position) + 0.5);
  };
  pen.path(trace, { stroke: palette.edge, strokeAlpha: 0.18 });
}

export function paintLane(
  pen: Pen,
  scene: SequenceScene | RowsScene,
  lane: SequenceLane,
  palette: Palette,
  scale = 1,
): void {
  const { plot, spacing, size } = scene;
  const isAcross = scene.orientation === "across";
  const at = lane.position;
  if (lane.selected) {
    const half = Math.min(spacing / 2, 22);
    const band = isAcross
      ? { x: 0, y: at - half, width: size.width, height: half * 2 }
      : { x: at - half, y: 0, width: half * 2, height: plot.y + plot.height };
    pen.rect(band, palette.selection, 0.08);
  }

  for (const { begin, end, status } of lane.segments) {
    const { width, dash } = lineStyleOf(status);
    const stroke = status === "blind" ? palette.muted : palette.status[status];
    const trace = (path: Tracer): void =>
      isAcross ? traceLine(path, begin, at, end, at) : traceLine(path, at, begin, at, end);
    pen.path(trace, { stroke, width: Math.min(width * scale, spacing / 3), dash });
  }
}

/** Fades what comes after the playhead. */
function fadeFuture(pen: Pen, scene: SequenceScene, palette: Palette): void {
  const { playhead, plot, orientation } = scene;
  if (playhead === undefined) return;

  const isAcross = orientation === "across";
  const end = isAcross ? plot.x + plot.width : plot.y + plot.height;
  const begin = Math.max(playhead.position, isAcross ? plot.x : plot.y);
  if (begin >= end) return;

  const length = end - begin + 2 * PAD;
  const future = isAcross
    ? { x: begin, y: plot.y - PAD, width: length, height: plot.height + 2 * PAD }
    : { x: plot.x - PAD, y: begin, width: plot.width + 2 * PAD, height: length };
  pen.rect(future, palette.background, 0.6);
}

/** Paints the remarks beside the lanes, such as “goes down” or “no heartbeat for 2.8 s”. */
function paintRemarks(pen: Pen, { remarks }: SequenceScene, palette: Palette): void {
  const trace = (path: Tracer): void => {
    for (const { x1, y1, x2, y2 } of remarks.silences) traceLine(path, x1, y1, x2, y2);
  };
  pen.path(trace, { stroke: palette.muted });

  for (const word of remarks.words) {
    const { text, x, y, isLeft, status } = word;
    const isRemark = status === undefined || status === "blind";
    const font = { size: 12, weight: isRemark ? 400 : 600 };

    // Clear the area behind the word, so that arrows don't cross it.
    const [left, right] = wordEdges(word);
    pen.rect({ x: left - 4, y: y - 8, width: right - left + 10, height: 16 }, palette.background);

    pen.text(text, x, y, {
      ...font,
      color: isRemark ? palette.muted : wordColors(palette)[status],
      anchor: isLeft ? "end" : "start",
      isCentered: true,
    });
  }
}

/** Paints names and time labels, over whatever extends beyond the plot. */
function paintMargins(pen: Pen, scene: SequenceScene, theme: ThemeName): void {
  const { plot, size } = scene;
  const { background, muted } = PALETTES[theme];
  const isAcross = scene.orientation === "across";
  pen.rect({ x: 0, y: 0, width: size.width, height: plot.y - 4 }, background);
  pen.rect({ x: 0, y: 0, width: plot.x - PAD, height: size.height }, background);
  const anchor = isAcross ? "middle" : "end";

  const look = {
    size: 12,
    color: muted,
    anchor,
    isCentered: true,
    maxWidth: plot.x - PAD,
  } as const;
  for (const { position, label } of scene.ticks) {
    if (isAcross && position > plot.x - 20) {
      pen.text(label, position, plot.y - 14, look);
    } else if (!isAcross && position > plot.y - 4) {
      pen.text(label, plot.x - PAD, position, look);
    }
  }

  for (const lane of scene.lanes) {
    pen.group({ title: laneText(lane) }, () => paintName(pen, scene, lane, theme));
  }
}

function paintName(pen: Pen, scene: SequenceScene, lane: SequenceLane, theme: ThemeName): void {
  const { plot, spacing } = scene;
  const { position, status } = lane;
  const isAcross = scene.orientation === "across";

  const font = {
    size: isAcross ? Math.min(12, spacing - 2) : 12,
    weight: lane.selected ? 700 : 600,
  };

  const maxWidth = isAcross ? plot.x - 34 : spacing - 8;
  const name = fitName(lane.shortName, font, scene.cutName, maxWidth);
  const look = { ...font, color: PALETTES[theme].ink, isCentered: true, maxWidth };
  if (isAcross) {
    pen.text(name, plot.x - 28, position, { ...look, anchor: "end" });
  } else {
    pen.text(name, position, plot.y - 36, { ...look, anchor: "middle" });
  }

  if (status === "absent") return;
  const place = isAcross ? { x: plot.x - 15, y: position } : { x: position, y: plot.y - 18 };
  paintStatusIcon(pen, status, { ...place, scale: Math.min(ICON_SCALE, spacing / 20) }, theme);
}

/** Caches how many letters of each name fit, because measuring them in every frame is slow. */
const fits = new Map<string, number>();
const FITS = 2_000;

export function fitName(name: string, font: TextFont, cut: CutName, available: number): string {
  const key = `${font.weight} ${font.size} ${available} ${name}`;
  const known = fits.get(key);
  if (known !== undefined) return cut(name, known);
  if (fits.size >= FITS) fits.clear();
  const letters = lettersThatFit(name, cut, (text) => measuredWidth(text, font) <= available);
  fits.set(key, letters);
  return cut(name, letters);
}

/** Paints the playhead's line, a label with its time, and the messages in flight at that time. */
function paintPlayhead(pen: Pen, scene: SequenceScene, theme: ThemeName): void {
  const { playhead, plot, orientation } = scene;
  if (playhead === undefined) return;

  const { position, label } = playhead;
  const { ink, background } = PALETTES[theme];
  const isAcross = orientation === "across";
  const [low, available] = isAcross ? [plot.x, plot.width] : [plot.y, plot.height];
  if (position < low || position > low + available) return;

  pen.path((path) => traceInstant(path, scene, position), { stroke: ink, width: 2 });
  const x = isAcross ? position : FLAG_AT.down;
  const y = isAcross ? plot.y - FLAG_AT.across : position;
  const { width, height, corner } = FLAG;
  pen.rect({ x: x - width / 2, y: y - height / 2, width, height }, ink, 1, corner);
  const font = { size: 12, weight: 600 };
  pen.text(label, x, y, { ...font, color: background, anchor: "middle", isCentered: true });

  for (const message of scene.inFlight) {
    paintKindSymbol(
      pen,
      scene.lookOf(scene.kindName(message.kind)),
      { ...message, size: 5, width: 1.5 },
      theme,
    );
  }
}

/** The colours of the words beside a lane, by a node's status or a request's tone. */
export function wordColors({ text, ink, good, alarm }: Palette) {
  return { ...text, plain: ink, good, unsure: text.leader, bad: alarm };
}
