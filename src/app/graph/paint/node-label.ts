/** Draws the label of a node on a plate of the ground's colour: its name, and a second line. */
import { DETAIL_SIZE, LINE_HEIGHT, type SceneLabel } from "../../../core/picture/scene/index.ts";
import type { DrawSprite } from "./sprite.ts";

export interface NodeLabel extends Pick<
  SceneLabel,
  "name" | "detail" | "size" | "isBold" | "anchor"
> {
  readonly color: string;
  readonly detailColor: string;
  readonly plate: string;
  /** The room for it, in pixels. */
  readonly width: number;
}

const FONT = "system-ui, sans-serif";
const PAD = 3;
const LEFT = { start: 0, middle: -0.5, end: -1 } as const;

export function labelReach({ width, anchor, size }: NodeLabel): { x: number; y: number } {
  return { x: anchor === "middle" ? width / 2 + PAD : width + PAD, y: LINE_HEIGHT[size] + 18 };
}

/** The top of the text is at y = 0; its anchor is at x = 0. */
export function drawLabel(label: NodeLabel): DrawSprite {
  const { name, detail, size, isBold, anchor, color, detailColor, plate } = label;
  const fonts = [`${isBold ? 600 : 400} ${size}px ${FONT}`, `${DETAIL_SIZE}px ${FONT}`] as const;
  return (context) => {
    context.textBaseline = "alphabetic";
    context.direction = "ltr";
    const widthOf = (text: string, font: string): number => {
      context.font = font;
      return context.measureText(text).width;
    };
    const width = Math.max(widthOf(name, fonts[0]), detail === "" ? 0 : widthOf(detail, fonts[1]));
    const height = LINE_HEIGHT[size] + (detail === "" ? 0 : LINE_HEIGHT[DETAIL_SIZE]);
    context.fillStyle = plate;
    context.fillRect(width * LEFT[anchor] - PAD, 0, width + 2 * PAD, height);
    context.textAlign = anchor === "middle" ? "center" : anchor === "start" ? "left" : "right";
    context.font = fonts[0];
    context.fillStyle = color;
    context.fillText(name, 0, size);
    if (detail === "") return;
    context.font = fonts[1];
    context.fillStyle = detailColor;
    context.fillText(detail, 0, LINE_HEIGHT[size] + DETAIL_SIZE);
  };
}
