/** Paints the diagram without its arrows: time labels, lanes and names. */
import {
  type CutName,
  type DiagramLane,
  type DiagramScene,
  lettersThatFit,
  lineStyleOf,
} from "../../../core/picture/diagram/index.ts";
import { type Palette, STATUS_STYLES } from "../../../core/picture/theme/index.ts";

type Context = CanvasRenderingContext2D;
type ShownStatus = Exclude<DiagramLane["status"], "absent">;

export const FONT = "system-ui, -apple-system, 'Segoe UI', Roboto, 'Noto Sans', sans-serif";

/** Icons are made for a box of 20 pixels. */
const ICON_SCALE = 0.7;

/** A line at one position along time, over the whole plot. */
export function across(
  context: Context,
  { orientation, plot }: DiagramScene,
  position: number,
): void {
  if (orientation === "across") {
    context.moveTo(position, plot.y);
    context.lineTo(position, plot.y + plot.height);
  } else {
    context.moveTo(plot.x, position);
    context.lineTo(plot.x + plot.width, position);
  }
}

export function paintTicks(context: Context, scene: DiagramScene, palette: Palette): void {
  context.globalAlpha = 0.18;
  context.strokeStyle = palette.edge;
  context.lineWidth = 1;
  context.beginPath();
  for (const { position } of scene.ticks) across(context, scene, Math.round(position) + 0.5);
  context.stroke();
  context.globalAlpha = 1;
}

export function paintLines(context: Context, scene: DiagramScene, palette: Palette): void {
  const { plot, spacing, orientation } = scene;
  for (const lane of scene.lanes) {
    if (lane.selected) {
      context.fillStyle = palette.selection;
      context.globalAlpha = 0.08;
      const half = Math.min(spacing / 2, 22);
      if (orientation === "across")
        context.fillRect(0, lane.position - half, scene.size.width, half * 2);
      else context.fillRect(lane.position - half, 0, half * 2, plot.y + plot.height);
      context.globalAlpha = 1;
    }
    paintLine(context, scene, lane, palette);
  }
  context.setLineDash([]);
}

function paintLine(
  context: Context,
  scene: DiagramScene,
  lane: DiagramLane,
  palette: Palette,
): void {
  const isAcross = scene.orientation === "across";
  for (const { begin, end, status } of lane.segments) {
    const { width, dash } = lineStyleOf(status);
    context.strokeStyle = status === "blind" ? palette.muted : palette.status[status];
    context.lineWidth = Math.min(width, scene.spacing / 3);
    context.setLineDash(dash as number[]);
    context.beginPath();
    if (isAcross) {
      context.moveTo(begin, lane.position);
      context.lineTo(end, lane.position);
    } else {
      context.moveTo(lane.position, begin);
      context.lineTo(lane.position, end);
    }
    context.stroke();
  }
}

/** Paints names and time labels, over whatever extends beyond the plot. */
export function paintMargins(context: Context, scene: DiagramScene, palette: Palette): void {
  const { plot, size, orientation } = scene;
  const isAcross = orientation === "across";
  context.fillStyle = palette.background;
  context.fillRect(0, 0, size.width, plot.y - 4);
  context.fillRect(0, 0, plot.x - 8, size.height);
  context.font = `12px ${FONT}`;
  context.fillStyle = palette.muted;
  context.textBaseline = "middle";
  context.textAlign = isAcross ? "center" : "right";
  for (const { position, label } of scene.ticks) {
    if (isAcross && position > plot.x - 20) context.fillText(label, position, plot.y - 14);
    else if (!isAcross && position > plot.y - 4) context.fillText(label, plot.x - 8, position);
  }
  for (const lane of scene.lanes) paintName(context, scene, lane, palette);
}

function paintName(
  context: Context,
  scene: DiagramScene,
  lane: DiagramLane,
  palette: Palette,
): void {
  const { plot, spacing, orientation } = scene;
  const isAcross = orientation === "across";
  const size = isAcross ? Math.min(12, spacing - 2) : 12;
  context.font = `${lane.selected ? 700 : 600} ${size}px ${FONT}`;
  const room = isAcross ? plot.x - 34 : spacing - 8;
  const name = fitted(context, lane.shortName, scene.cutName, room);
  context.fillStyle = palette.ink;
  context.textBaseline = "middle";
  if (isAcross) {
    context.textAlign = "right";
    context.fillText(name, plot.x - 28, lane.position, room);
  } else {
    context.textAlign = "center";
    context.fillText(name, lane.position, plot.y - 36, room);
  }
  if (lane.status === "absent") return;
  const [x, y] = isAcross ? [plot.x - 15, lane.position] : [lane.position, plot.y - 18];
  context.save();
  context.translate(x, y);
  const scale = Math.min(ICON_SCALE, spacing / 20);
  context.scale(scale, scale);
  paintIcon(context, lane.status, palette);
  context.restore();
}

/** Parsed once: the icons are painted in every frame. */
const icons = new Map<ShownStatus, readonly Path2D[]>();

/** The status, as tables and legend show it. */
function paintIcon(context: Context, status: ShownStatus, palette: Palette): void {
  const parts = STATUS_STYLES[status].icon;
  const paths = icons.get(status) ?? parts.map(({ d }) => new Path2D(d));
  icons.set(status, paths);
  context.fillStyle = context.strokeStyle = palette.status[status];
  for (const [index, { fill, stroke, dash, isRound }] of parts.entries()) {
    const path = paths[index];
    if (path === undefined) continue;
    if (fill !== undefined) context.fill(path);
    if (stroke === undefined) continue;
    context.lineWidth = stroke;
    context.lineCap = isRound === true ? "round" : "butt";
    context.setLineDash([...(dash ?? [])]);
    context.stroke(path);
  }
}

/** How many letters of a name fit: measuring in every frame would be slow. */
const fits = new Map<string, number>();
const FITS = 2_000;

function fitted(context: Context, name: string, cut: CutName, room: number): string {
  const key = `${context.font} ${room} ${name}`;
  const known = fits.get(key);
  if (known !== undefined) return cut(name, known);
  if (fits.size >= FITS) fits.clear();
  const letters = lettersThatFit(name, cut, (text) => context.measureText(text).width <= room);
  fits.set(key, letters);
  return cut(name, letters);
}
