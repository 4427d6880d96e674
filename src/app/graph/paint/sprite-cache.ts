/** Caches sprites by what they show; a full cache is cleared. */
import {
  PALETTES,
  NODE_STATUSES,
  type ThemeName,
  kindStyle,
} from "../../../core/picture/theme/index.ts";
import { DIRECTIONS } from "../../../core/picture/scene/index.ts";
import { type NodeGlyph, drawGlyph, glyphReach } from "./node-glyph.ts";
import { type NodeLabel, drawLabel, labelReach } from "./node-label.ts";
import {
  CROSS,
  type PacketDetail,
  SPECK,
  drawCross,
  drawPacket,
  drawSpeck,
  packetReach,
} from "./packet-glyph.ts";
import type { Sprite } from "./raster.ts";
import { makeSprite } from "./sprite.ts";

const GLYPHS = 500;
const LABELS = 1_000;
const PACKETS = 4_000;
const KINDS = 4_096;
/**
 * The most visible pixels of all sprites of one sort, in CSS pixels. Each needs up to 21 bytes, and
 * names and terms change for as long as the page is open. Names on the stage cover less.
 */
const AREA = 1_000_000;

export interface SpriteCache {
  glyph(glyph: NodeGlyph): Sprite;
  label(label: NodeLabel): Sprite;
  /** `kind`: its name, for its number is another one in each timeline. Size 0 gives a speck. */
  packet(kind: string, size: number, detail: PacketDetail, direction: number): Sprite;
  /** Crosses out a packet of that size. */
  cross(size: number): Sprite;
}

export function createSpriteCache(theme: ThemeName, pixelRatio: number): SpriteCache {
  const palette = PALETTES[theme];
  const pixels = AREA * pixelRatio ** 2;
  const glyphs = new SpriteMap<number>(GLYPHS, pixels);
  const labels = new SpriteMap<string>(LABELS, pixels);
  const packets = new SpriteMap<number>(PACKETS, pixels);
  const crosses = new SpriteMap<number>(PACKETS, pixels);
  const kindNumbers = new Map<string, number>();
  const numberOf = (kind: string): number => {
    const known = kindNumbers.get(kind);
    if (known !== undefined) return known;
    if (kindNumbers.size >= KINDS) {
      // The list starts again at 0, whose sprites are those of another kind.
      kindNumbers.clear();
      packets.clear();
    }
    const number = kindNumbers.size;
    kindNumbers.set(kind, number);
    return number;
  };
  return {
    glyph(glyph) {
      const { status, flags, radius, greyed } = glyph;
      // A number is faster than a text: while everything moves, each frame looks up every node.
      const key = ((NODE_STATUSES.indexOf(status) * 64 + flags) * 64 + radius) * 2 + Number(greyed);
      return glyphs.get(key, () => {
        const reach = glyphReach(radius);
        return makeSprite({ x: reach, y: reach }, pixelRatio, drawGlyph(glyph));
      });
    },
    label: (label) =>
      labels.get(JSON.stringify(label), () =>
        makeSprite(labelReach(label), pixelRatio, drawLabel(label)),
      ),
    cross: (size) =>
      crosses.get(size, () => {
        const reach = size * CROSS + 2;
        return makeSprite({ x: reach, y: reach }, pixelRatio, drawCross(size, palette.alarm));
      }),
    packet(kind, size, detail, direction) {
      const key =
        ((numberOf(kind) * 64 + Math.round(size * 4)) * 4 + detail) * DIRECTIONS + direction;
      return packets.get(key, () => {
        const style = kindStyle(kind);
        const color = style.color[theme];
        const reach = size === 0 ? SPECK : packetReach(size, detail);
        const draw =
          size === 0
            ? drawSpeck(style, color, palette.background)
            : drawPacket(style, color, palette.background, size, detail, direction);
        return makeSprite({ x: reach, y: reach }, pixelRatio, draw);
      });
    },
  };
}

/** Sprites of one sort, up to a number of them and of their pixels. */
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
