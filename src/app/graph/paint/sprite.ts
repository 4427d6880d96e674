/** Makes a sprite: draws on a small canvas once and keeps the visible pixels. */
import { NO_LAYOUT, type Sprite } from "./raster.ts";

export type DrawSprite = (context: CanvasRenderingContext2D) => void;

/** The least visible alpha, as a pixel; fainter ones would cost as much as others. */
const FAINTEST_PIXEL = 10 * 2 ** 24;
const OPAQUE_PIXEL = 255 * 2 ** 24;

/** `draw` paints around (0, 0) in CSS pixels, within `reach` of it. */
export function makeSprite(
  reach: { readonly x: number; readonly y: number },
  pixelRatio: number,
  draw: DrawSprite,
): Sprite {
  const middleX = Math.ceil(reach.x * pixelRatio);
  const middleY = Math.ceil(reach.y * pixelRatio);
  const canvas = document.createElement("canvas");
  canvas.width = middleX * 2 + 1;
  canvas.height = middleY * 2 + 1;
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (context === null) return EMPTY;
  context.translate(middleX + 0.5, middleY + 0.5);
  context.scale(pixelRatio, pixelRatio);
  draw(context);
  const { data } = context.getImageData(0, 0, canvas.width, canvas.height);
  return spriteOf(new Uint32Array(data.buffer), canvas.width, middleX, middleY);
}

/** Plain loops, because the first picture waits for a dozen sprites before anything is compiled. */
function spriteOf(pixels: Uint32Array, width: number, middleX: number, middleY: number): Sprite {
  let opaque = 0;
  let count = 0;
  for (let at = 0; at < pixels.length; at++) {
    const pixel = pixels[at] ?? 0;
    if (pixel < FAINTEST_PIXEL) continue;
    count += 1;
    if (pixel >= OPAQUE_PIXEL) opaque += 1;
  }
  const dx = new Int16Array(count);
  const dy = new Int16Array(count);
  const color = new Uint32Array(count);
  const alphas = new Uint8Array(count);
  let [left, right, top, bottom] = [0, 0, 0, 0];
  let [nextOpaque, nextClear] = [0, opaque];
  for (let at = 0; at < pixels.length; at++) {
    const pixel = pixels[at] ?? 0;
    if (pixel < FAINTEST_PIXEL) continue;
    const x = (at % width) - middleX;
    const y = Math.floor(at / width) - middleY;
    const isOpaque = pixel >= OPAQUE_PIXEL;
    const i = isOpaque ? nextOpaque++ : nextClear++;
    dx[i] = x;
    dy[i] = y;
    alphas[i] = pixel >>> 24;
    color[i] = isOpaque ? pixel : premultiplied(pixel);
    if (x < left) left = x;
    if (x > right) right = x;
    if (y < top) top = y;
    if (y > bottom) bottom = y;
  }
  const shape = { count, opaque, dx, dy, color, alpha: alphas };
  return { ...shape, left, right, top, bottom, layout: NO_LAYOUT };
}

function premultiplied(pixel: number): number {
  const alpha = pixel >>> 24;
  const scaled = (value: number): number => Math.round(((value & 255) * alpha) / 255);
  const [red, green, blue] = [scaled(pixel), scaled(pixel >>> 8), scaled(pixel >>> 16)];
  return ((alpha << 24) | (blue << 16) | (green << 8) | red) >>> 0;
}

const EMPTY: Sprite = {
  count: 0,
  opaque: 0,
  dx: new Int16Array(0),
  dy: new Int16Array(0),
  color: new Uint32Array(0),
  alpha: new Uint8Array(0),
  left: 0,
  right: 0,
  top: 0,
  bottom: 0,
  layout: NO_LAYOUT,
};
