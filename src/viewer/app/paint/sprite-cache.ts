/** Draws each sprite once and caches it by what it shows. A cache that is full is cleared. */
import { NODE_STATUSES, type ThemeName } from "#viewer/core/picture/theme/index.ts";
import { DIRECTIONS, type SceneStamp } from "#viewer/core/picture/scene/index.ts";
import { canvasPen, measuredWidth } from "./canvas-pen.ts";
import { type NodeGlyph, glyphReach, paintGlyph } from "./node-glyph.ts";
import { type NodeLabel, labelReach, paintLabel } from "./node-label.ts";
import {
  CROSS,
  type PacketDetail,
  SPECK,
  drawPacket,
  drawnDirection,
  packetReach,
  paintCross,
  paintSpeck,
} from "./packet-glyph.ts";
import { NO_LAYOUT, type Sprite } from "./raster.ts";

const GLYPHS = 500;
const LABELS = 1_000;
const PACKETS = 4_000;
const KINDS = 4_096;
/**
 * The limit for the total area of each sort of sprite (nodes, labels, packets), in square CSS
 * pixels. It bounds memory: a pixel takes up to 21 bytes, and new names and terms keep coming while
 * the page is open. One picture needs less than this.
 */
const AREA = 1_000_000;

export type SpriteCache = ReturnType<typeof createSpriteCache>;

export function createSpriteCache(theme: ThemeName, pixelRatio: number) {
  const pixels = AREA * pixelRatio ** 2;
  const glyphs = new SpriteMap<number>(GLYPHS, pixels);
  const labels = new SpriteMap<string>(LABELS, pixels);
  const packets = new SpriteMap<number>(PACKETS, pixels);
  const crosses = new SpriteMap<number>(PACKETS, pixels);

  // Making a canvas costs more than drawing a sprite on it, so all sprites share one.
  const canvas = document.createElement("canvas");
  const kindNumbers = new Map<string, number>();

  const numberOf = (kind: string): number => {
    const known = kindNumbers.get(kind);
    if (known !== undefined) return known;

    if (kindNumbers.size >= KINDS) {
      // Too many kinds: number them from 0 again. The cached packets go too, because their keys
      // would now mean other kinds.
      kindNumbers.clear();
      packets.clear();
    }

    const number = kindNumbers.size;
    kindNumbers.set(kind, number);
    return number;
  };

  const square = (reach: number, draw: DrawSprite): Sprite =>
    makeSprite(canvas, { x: reach, y: reach }, pixelRatio, draw);

  return {
    glyph(glyph: NodeGlyph): Sprite {
      const { status, flags, radius, greyed } = glyph;
      // A number is a faster key than a string, and a moving picture looks up every node per frame.
      const key =
        ((NODE_STATUSES.indexOf(status) * 1_024 + flags) * 64 + radius) * 2 + Number(greyed);
      return glyphs.get(key, () =>
        square(glyphReach(radius), (context) => paintGlyph(canvasPen(context), glyph)),
      );
    },
    label: (label: NodeLabel): Sprite =>
      labels.get(JSON.stringify(label), () =>
        makeSprite(canvas, labelReach(label), pixelRatio, (context) =>
          paintLabel(canvasPen(context), label, measuredWidth),
        ),
      ),
    stamp: ({ key, x, y, box, paint }: SceneStamp): Sprite =>
      labels.get(key, () =>
        makeSprite(canvas, { x: box.right - x, y: box.bottom - y }, pixelRatio, (context) =>
          paint(canvasPen(context)),
        ),
      ),
    /** Returns the cross that is drawn over a lost packet of this size. */
    cross: (size: number): Sprite =>
      crosses.get(size, () =>
        square(size * CROSS + 2, (context) => paintCross(canvasPen(context), theme, size)),
      ),
    /**
     * Returns a packet's sprite; size 0 gives a speck. It takes the kind's name, because the kind's
     * id differs between event logs.
     */
    packet(kind: string, size: number, detail: PacketDetail, heading: number): Sprite {
      const direction = drawnDirection(kind, size, heading);
      const key =
        ((numberOf(kind) * 64 + Math.round(size * 4)) * 4 + detail) * DIRECTIONS + direction;

      return packets.get(key, () =>
        size === 0
          ? square(SPECK, (context) => paintSpeck(canvasPen(context), kind, theme))
          : square(packetReach(size, detail), (context) =>
              drawPacket(context, { kind, direction, theme, size }, detail),
            ),
      );
    },
  };
}

/** Sprites of one sort, limited in number and in total pixels. */
class SpriteMap<Key> {
  readonly #sprites = new Map<Key, Sprite>();
  readonly #most: number;
  readonly #mostPixels: number;
  #pixels = 0;

  constructor(most: number, mostPixels: number) {
    this.#most = most;
    this.#mostPixels = mostPixels;
  }

  get(key: Key, make: () => Sprite): Sprite {
    const known = this.#sprites.get(key);
    if (known !== undefined) return known;

    const made = make();
    this.#pixels += made.count;

    if (this.#sprites.size >= this.#most || this.#pixels > this.#mostPixels) {
      this.clear();
      this.#pixels = made.count;
    }

    this.#sprites.set(key, made);
    return made;
  }

  clear(): void {
    this.#sprites.clear();
    this.#pixels = 0;
  }
}

type DrawSprite = (context: CanvasRenderingContext2D) => void;

/** Fainter pixels are dropped: nobody sees them, and they cost as much as any other. */
const FAINTEST_PIXEL = 10 * 2 ** 24;
const OPAQUE_PIXEL = 255 * 2 ** 24;

/** Makes a sprite of what `draw` paints within `reach` CSS pixels of (0, 0). */
function makeSprite(
  canvas: HTMLCanvasElement,
  reach: { readonly x: number; readonly y: number },
  pixelRatio: number,
  draw: DrawSprite,
): Sprite {
  const middleX = Math.ceil(reach.x * pixelRatio);
  const middleY = Math.ceil(reach.y * pixelRatio);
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

/**
 * Collects the visible pixels of an image into a sprite. It uses plain loops, because the page
 * needs a dozen sprites at startup, before the JIT has warmed up.
 */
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
  let left = 0;
  let right = 0;
  let top = 0;
  let bottom = 0;
  let nextOpaque = 0;
  let nextClear = opaque;
  for (let at = 0; at < pixels.length; at++) {
    const pixel = pixels[at] ?? 0;
    if (pixel < FAINTEST_PIXEL) continue;

    const x = (at % width) - middleX;
    const y = Math.floor(at / width) - middleY;
    const isOpaque = pixel >= OPAQUE_PIXEL;
    const i = isOpaque ? nextOpaque : nextClear;
    if (isOpaque) {
      nextOpaque += 1;
    } else {
      nextClear += 1;
    }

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
  const red = scaled(pixel);
  const green = scaled(pixel >>> 8);
  const blue = scaled(pixel >>> 16);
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
