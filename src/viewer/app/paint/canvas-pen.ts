/** The pen that draws on a canvas. */
import type { Point, Size } from "#viewer/core/base/index.ts";
import type {
  Look,
  Pen,
  PenGroup,
  TextFont,
  TextLook,
  Trace,
  Tracer,
} from "#viewer/core/picture/pen/pen.ts";
import { FONT } from "#viewer/core/picture/theme/index.ts";

const ALIGN = { start: "left", middle: "center", end: "right" } as const;
const SOLID: readonly number[] = [];

export function canvasPen(context: CanvasRenderingContext2D): Pen {
  context.direction = "ltr";
  return new CanvasPen(context);
}

class CanvasPen implements Pen {
  readonly #context: CanvasRenderingContext2D;
  readonly #tracer: Tracer;

  constructor(context: CanvasRenderingContext2D) {
    this.#context = context;
    this.#tracer = {
      moveTo: (x, y) => context.moveTo(x, y),
      lineTo: (x, y) => context.lineTo(x, y),
      curveTo: (...points) => context.bezierCurveTo(...points),
      close: () => context.closePath(),
      circle(x, y, radius) {
        context.moveTo(x + radius, y);
        context.arc(x, y, radius, 0, 2 * Math.PI);
        context.closePath();
      },
    };
  }

  path(shape: string | Trace, look: Look): void {
    const context = this.#context;
    const path = typeof shape === "string" ? parsedPath(shape) : undefined;
    if (typeof shape !== "string") {
      context.beginPath();
      shape(this.#tracer);
    }

    if (look.fill !== undefined) {
      context.fillStyle = look.fill;
      context.globalAlpha = look.fillAlpha ?? 1;
      if (path === undefined) {
        context.fill();
      } else {
        context.fill(path);
      }
    }

    if (look.stroke !== undefined) {
      this.#setStroke(look.stroke, look);
      if (path === undefined) {
        context.stroke();
      } else {
        context.stroke(path);
      }
    }

    context.globalAlpha = 1;
  }

  rect({ x, y, width, height }: Point & Size, fill: string, alpha = 1, cornerRadius = 0): void {
    const context = this.#context;
    context.fillStyle = fill;
    context.globalAlpha = alpha;

    if (cornerRadius === 0) {
      context.fillRect(x, y, width, height);
    } else {
      context.beginPath();
      context.roundRect(x, y, width, height, cornerRadius);
      context.fill();
    }

    context.globalAlpha = 1;
  }

  text(text: string, x: number, y: number, look: TextLook): void {
    const context = this.#context;
    const { halo, maxWidth } = look;
    context.font = cssFont(look);
    context.textAlign = ALIGN[look.anchor ?? "start"];
    context.textBaseline = look.isCentered === true ? "middle" : "alphabetic";

    if (halo !== undefined) {
      this.#setStroke(halo.color, { width: halo.width, join: "round" });
      context.strokeText(text, x, y, maxWidth);
    }

    context.fillStyle = look.color;
    context.fillText(text, x, y, maxWidth);
  }

  group({ x = 0, y = 0, scale = 1, clip }: PenGroup, paint: () => void): void {
    const context = this.#context;
    context.save();
    context.transform(scale, 0, 0, scale, x, y);

    if (clip !== undefined) {
      context.beginPath();
      context.rect(clip.x, clip.y, clip.width, clip.height);
      context.clip();
    }

    paint();
    context.restore();
  }

  #setStroke(color: string, look: Look): void {
    const context = this.#context;
    context.strokeStyle = color;
    context.globalAlpha = look.strokeAlpha ?? 1;
    context.lineWidth = look.width ?? 1;
    context.lineCap = look.cap ?? "butt";
    context.lineJoin = look.join ?? "miter";
    context.setLineDash(look.dash ?? SOLID);
  }
}

let ruler: CanvasRenderingContext2D | null | undefined;

/** The width of a text in this browser, in CSS pixels. */
export function measuredWidth(text: string, font: TextFont): number {
  ruler ??= document.createElement("canvas").getContext("2d");
  if (ruler === null) return 0;
  ruler.font = cssFont(font);
  return ruler.measureText(text).width;
}

function cssFont({ size, weight = 400 }: TextFont): string {
  return `${weight} ${size}px ${FONT}`;
}

/** A cache of parsed SVG paths. The sequence view paints the same icons in every frame. */
const paths = new Map<string, Path2D>();
const MOST_PATHS = 500;

function parsedPath(d: string): Path2D {
  if (paths.size >= MOST_PATHS) paths.clear();
  const path = paths.get(d) ?? new Path2D(d);
  paths.set(d, path);
  return path;
}

/** Encodes a canvas as PNG. The promise is rejected if the picture is too large for the browser. */
export async function canvasAsPng(canvas: HTMLCanvasElement): Promise<Blob> {
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, "image/png"));
  if (blob === null) throw new Error("Not enough memory for this image.");
  return blob;
}
