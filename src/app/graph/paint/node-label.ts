/** Paints a node's label: its name, its problem, its role and its term. */
import type { Size } from "../../../core/base/index.ts";
import type { Pen, TextFont } from "../../../core/picture/pen/pen.ts";
import {
  type LabelTexts,
  NODE_FLAG,
  type Scene,
  type SceneLabel,
  detailSizeOf,
  lineHeightOf,
  termChip,
  textWidth,
} from "../../../core/picture/scene/index.ts";
import { NODE_STATUSES, PALETTES, termColor } from "../../../core/picture/theme/index.ts";

/**
 * A label with its colours, ready to paint. Its width and height are those of the box reserved for
 * it.
 */
export interface NodeLabel extends LabelTexts, Size, Pick<SceneLabel, "anchor"> {
  readonly color: string;
  readonly problemColor: string;
  readonly detailColor: string;
  /** The colour behind each line. */
  readonly plate: string;
  /** A selected node's name has the two colours swapped. */
  readonly isSelected?: boolean;
}

const PAD = 3;
const LEFT = { start: 0, middle: -0.5, end: -1 } as const;

export function nodeLabelOf(
  { nodes, greyed, theme }: Scene,
  { node, name, problem, detail, term, isTermBeside = false, size, anchor, box }: SceneLabel,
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
    term,
    isTermBeside,
    size,
    anchor,
    color: isOld ? palette.muted : palette.ink,
    problemColor: greyed ? palette.muted : palette.alarm,
    detailColor: isOld ? palette.muted : color,
    plate: palette.background,
    isSelected: (flags & NODE_FLAG.selected) !== 0,
    width: Math.ceil(box.right - box.left),
    height: box.bottom - box.top,
  };
}

export function labelReach({ width, height, anchor, size }: NodeLabel): { x: number; y: number } {
  return { x: (anchor === "middle" ? width / 2 : width) + size, y: height + 1 };
}

const estimatedWidth = (text: string, { size, weight }: TextFont): number =>
  textWidth(text, size, weight !== undefined);

/** Paints a label with its top at y = 0 and its anchor at x = 0. */
export function paintLabel(pen: Pen, label: NodeLabel, widthOf = estimatedWidth): void {
  const { name, term, size, anchor, plate } = label;
  let top = 0;
  const write = (
    text: string,
    x: number,
    look: TextFont & { color: string },
    isSwapped = false,
  ): void => {
    if (text === "") return;
    const width = widthOf(text, look);
    const height = lineHeightOf(look.size);
    const ground = { x: x + width * LEFT[anchor] - PAD, y: top, width: width + 2 * PAD, height };
    if (isSwapped) pen.rect(ground, look.color, 1, 4);
    else pen.rect(ground, plate);
    const color = isSwapped ? plate : look.color;
    pen.text(text, x, top + Math.round(height / 2 + look.size / 3), { ...look, color, anchor });
    top += height;
  };
  const chip = term === undefined ? undefined : { ...termChip(term, size), color: termColor(term) };
  const beside = chip !== undefined && label.isTermBeside === true ? chip.gap + chip.width : 0;
  const bold = { size, weight: 600, color: label.color };
  // The name stays next to its node, and the term's box goes on the far side of the name.
  write(name, anchor === "middle" ? -beside / 2 : 0, bold, label.isSelected);
  write(label.problem, 0, { size: detailSizeOf(size), color: label.problemColor });
  write(label.detail, 0, { size: detailSizeOf(size), color: label.detailColor });
  if (chip === undefined) return;
  const { width, height } = chip;
  const line = beside === 0 ? width : widthOf(name, bold) + beside;
  // Offset the term's box by half a pixel, which keeps its edges sharp.
  const x = Math.round(anchor === "end" ? -line : line * (1 + LEFT[anchor]) - width) - 0.5;
  const y = beside === 0 ? top + 2.5 : 0.5;
  pen.rect({ x, y, width, height }, chip.color, 1, 4);
  const look = { size: chip.size, weight: 600, color: PALETTES.light.ink };
  pen.text(chip.text, x + width / 2, y + height / 2 + chip.size / 3, { ...look, anchor: "middle" });
}
