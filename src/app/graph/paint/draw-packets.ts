/** Draws the packets, a sprite for each. */
import { type Scene, packetSize } from "../../../core/picture/scene/index.ts";
import { DETAIL } from "./packet-glyph.ts";
import { type Raster, type Sprite, blit } from "./raster.ts";
import type { SpriteCache } from "./sprite-cache.ts";

/** More packets than this are drawn as specks. */
const MANY = 2_500;
/** With more packets than this tails are short. */
const CROWD = 400;
/** With more packets than this there are no tails while everything moves. */
const MANY_IN_MOTION = 300;

/** `isRough`: everything moves, and speed matters more than detail. */
export function drawPackets(
  raster: Raster,
  scene: Scene,
  cache: SpriteCache,
  ratio: number,
  isRough: boolean,
): void {
  const { packets } = scene;
  const { x, y, kind: kinds, direction } = packets;
  if (packets.count > MANY) drawAlike(raster, scene, cache, ratio, 0);
  else if (isRough && packets.count > MANY_IN_MOTION) {
    drawAlike(raster, scene, cache, ratio, packetSize(scene.nodes.radius));
  } else {
    const size = packetSize(scene.nodes.radius);
    const detail = packets.count > CROWD ? DETAIL.less : DETAIL.full;
    for (let i = 0; i < packets.count; i++) {
      const sprite = cache.packet(scene.kindName(kinds[i] ?? 0), size, detail, direction[i] ?? 0);
      blit(raster, sprite, (x[i] ?? 0) * ratio, (y[i] ?? 0) * ratio);
    }
  }
}

/** Draws messages that were lost, crossed out. */
export function drawCrosses(raster: Raster, scene: Scene, cache: SpriteCache, ratio: number): void {
  const size = packetSize(scene.nodes.radius);
  for (const { x, y, kind, direction } of scene.crosses) {
    const sprite = cache.packet(scene.kindName(kind), size, DETAIL.least, direction);
    blit(raster, sprite, x * ratio, y * ratio);
    blit(raster, cache.cross(size), x * ratio, y * ratio);
  }
}

/** Draws all packets of a kind alike, without a tail. */
function drawAlike(
  raster: Raster,
  scene: Scene,
  cache: SpriteCache,
  ratio: number,
  size: number,
): void {
  const { packets } = scene;
  const { x, y, kind: kinds } = packets;
  const sprites: (Sprite | undefined)[] = [];
  // So many packets are everywhere: all tiles count as changed.
  if (packets.count > MANY) raster.tiles.all = true;
  for (let i = 0; i < packets.count; i++) {
    const kind = kinds[i] ?? 0;
    const sprite = (sprites[kind] ??= cache.packet(scene.kindName(kind), size, DETAIL.least, 0));
    blit(raster, sprite, (x[i] ?? 0) * ratio, (y[i] ?? 0) * ratio);
  }
}
