/** Paints a node around (0, 0): the shape of its status, its rings and badges, and its label. */
import { type Pen, paintPart, traceLine } from "../../../core/picture/pen/pen.ts";
import {
  DETAIL_SIZE,
  LINE_HEIGHT,
  NODE_FLAG,
  type Scene,
  type SceneLabel,
} from "../../../core/picture/scene/index.ts";
import {
  NODE_STATUSES,
  PALETTES,
  type Palette,
  STATUS_STYLES,
  hinderedRing,
  shapeStroke,
} from "../../../core/picture/theme/index.ts";
import type { NodeStatus } from "../../../core/stream/cluster/index.ts";
import { measuredWidth } from "./canvas-pen.ts";

export interface NodeGlyph {
  readonly status: NodeStatus;
  /** Bits of NODE_FLAG. */
  readonly flags: number;
  /** In CSS pixels. */
  readonly radius: number;
  readonly palette: Palette;
  /** The picture is out of date, so it is drawn in grey. */
  readonly greyed: boolean;
}

/** Below this radius there is no room for badges. */
const BADGE_RADIUS = 8;

/** The distance from the middle to the outermost ring. */
export function glyphReach(radius: number): number {
  return radius * 1.3 + 8;
}

export function paintGlyph(pen: Pen, { status, flags, radius, palette, greyed }: NodeGlyph): void {
  const isGrey = greyed || (flags & NODE_FLAG.stale) !== 0;
  const isExplained = !isGrey && (flags & NODE_FLAG.explained) !== 0;
  const color = isExplained ? palette.alarm : palette.status[isGrey ? "inactive" : status];
  const { reach, shape } = STATUS_STYLES[status];
  if ((flags & (NODE_FLAG.selected | NODE_FLAG.hovered)) !== 0) {
    const isSelected = (flags & NODE_FLAG.selected) !== 0;
    const ring = isSelected ? { stroke: palette.selection, width: 2 } : { stroke: palette.muted };
    pen.path((path) => path.circle(0, 0, radius * reach + 4), ring);
  }
  if ((flags & NODE_FLAG.hindered) !== 0) {
    paintPart(pen, hinderedRing(radius * reach), isGrey ? color : palette.alarm, palette, "round");
  }
  for (const part of shape(radius, shapeStroke(radius))) {
    paintPart(pen, part, color, palette, "round");
    if (part.letter === undefined) continue;
    const font = { size: Math.round(radius), weight: 600 };
    const letter = isExplained ? "!" : part.letter;
    pen.text(letter, 0, radius * 0.06, { ...font, color, anchor: "middle", isCentered: true });
  }
  if (radius < BADGE_RADIUS) return;
  const ink = status === "leader" ? palette.background : color;
  if ((flags & NODE_FLAG.current) !== 0) {
    // These two shapes already have a sign in their middle.
    const isAside = status === "inactive" || status === "unknown";
    paintEye(pen, radius, ink, isAside ? radius * 0.42 : 0);
  }
  if ((flags & NODE_FLAG.pinned) !== 0) paintPin(pen, radius, ink);
}

/** An eye marks the exporting node: the page shows that node's view. */
export function paintEye(pen: Pen, radius: number, ink: string, aside: number): void {
  const size = radius * (aside === 0 ? 0.36 : 0.26);
  const lids = `M${-size} 0Q0 ${-size * 1.2} ${size} 0Q0 ${size * 1.2} ${-size} 0`;
  pen.group({ x: aside, y: aside }, () => {
    pen.path(lids, { stroke: ink, width: Math.max(1, radius * 0.05), join: "round" });
    pen.path((path) => path.circle(0, 0, size * 0.3), { fill: ink });
  });
}

function paintPin(pen: Pen, radius: number, ink: string): void {
  const [size, y] = [radius * 0.11, -radius * 0.62];
  pen.path((path) => path.circle(0, y, size), { fill: ink });
  const needle = { stroke: ink, width: Math.max(1, radius * 0.05) };
  pen.path((path) => traceLine(path, 0, y, 0, y + size * 2.4), needle);
}

/** A node's name, its problem and its role, on a plate in the colour of the background. */
export interface NodeLabel extends Pick<
  SceneLabel,
  "name" | "problem" | "detail" | "size" | "isBold" | "anchor"
> {
  readonly color: string;
  readonly problemColor: string;
  readonly detailColor: string;
  readonly plate: string;
  /** The room for the plate, in pixels. */
  readonly width: number;
}

const PAD = 3;
const LEFT = { start: 0, middle: -0.5, end: -1 } as const;

export function nodeLabelOf(
  { nodes, greyed, theme }: Scene,
  { node, name, problem, detail, size, isBold, anchor, box }: SceneLabel,
): NodeLabel {
  const palette = PALETTES[theme];
  const flags = nodes.flags[node] ?? 0;
  const isOld = greyed || (flags & NODE_FLAG.stale) !== 0;
  const status = NODE_STATUSES[nodes.status[node] ?? 0] ?? "unknown";
  const color = (flags & NODE_FLAG.hindered) === 0 ? palette.text[status] : palette.alarm;
  return {
    name,
    problem,
    detail,
    size,
    isBold,
    anchor,
    color: isOld ? palette.muted : palette.ink,
    problemColor: greyed ? palette.muted : palette.alarm,
    detailColor: isOld ? palette.muted : color,
    plate: palette.background,
    width: Math.ceil(box.right - box.left),
  };
}

export function labelReach({ width, anchor, size }: NodeLabel): { x: number; y: number } {
  return { x: anchor === "middle" ? width / 2 + PAD : width + PAD, y: LINE_HEIGHT[size] + 34 };
}

/** The width of the label's longest line in this browser. */
export function measuredLabel({ name, problem, detail, size, isBold }: NodeLabel): number {
  const nameWidth = measuredWidth(name, { size, weight: isBold ? 600 : 400 });
  return Math.max(
    nameWidth,
    ...[problem, detail].map((line) => measuredWidth(line, { size: DETAIL_SIZE })),
  );
}

/** The text's top is at y = 0, its anchor at x = 0. Without `width` the plate fills its room. */
export function paintLabel(pen: Pen, label: NodeLabel, width = label.width - 2 * PAD): void {
  const { name, size, isBold, anchor, color, plate } = label;
  const lines = [
    { text: label.problem, color: label.problemColor },
    { text: label.detail, color: label.detailColor },
  ].filter(({ text }) => text !== "");
  const topOf = (line: number): number => LINE_HEIGHT[size] + line * LINE_HEIGHT[DETAIL_SIZE];
  const height = topOf(lines.length);
  pen.rect({ x: width * LEFT[anchor] - PAD, y: 0, width: width + 2 * PAD, height }, plate);
  pen.text(name, 0, size, { size, weight: isBold ? 600 : 400, color, anchor });
  for (const [line, { text, ...look }] of lines.entries()) {
    pen.text(text, 0, topOf(line) + DETAIL_SIZE, { size: DETAIL_SIZE, anchor, ...look });
  }
}
