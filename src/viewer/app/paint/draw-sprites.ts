/**
 * Draws the parts of a scene that are sprites (small cached images) into the raster: nodes,
 * packets, and on top of them labels and important nodes.
 */
import {
  DIRECTIONS,
  MANY_PACKETS,
  NODE_FLAG,
  type Scene,
  packetSize,
} from "#viewer/core/picture/scene/index.ts";
import { NODE_STATUSES, PALETTES, type Palette } from "#viewer/core/picture/theme/index.ts";
import { nodeLabelOf } from "./node-label.ts";
import { DETAIL } from "./packet-glyph.ts";
import { type Raster, type Sprite, blit } from "./raster.ts";
import type { SpriteCache } from "./sprite-cache.ts";

/** With more nodes than this, the whole raster is marked as changed instead of single tiles. */
const MANY_NODES = 400;
const FOREMOST_RADIUS = 10;
const FOREMOST_MOST = 16;
const LEADER = NODE_STATUSES.indexOf("leader");

export function drawNodes(raster: Raster, scene: Scene, cache: SpriteCache, ratio: number): void {
  const { nodes } = scene;
  const palette = PALETTES[scene.theme];
  if (nodes.count > MANY_NODES) raster.tiles.all = true;
  const glyphOf = glyphsOf(scene, cache, palette);
  for (let i = 0; i < nodes.count; i++) {
    blit(raster, glyphOf(i, 1), (nodes.x[i] ?? 0) * ratio, (nodes.y[i] ?? 0) * ratio);
  }
}

/** Draws names, the texts on links, leaders, and the selected and hovered nodes on top. */
export function drawOverlay(raster: Raster, scene: Scene, cache: SpriteCache, ratio: number): void {
  const { nodes } = scene;
  const glyphOf = glyphsOf(scene, cache, PALETTES[scene.theme]);
  let drawn = 0;
  for (let i = 0; i < nodes.count && drawn < FOREMOST_MOST; i++) {
    if (!isForemost(scene, i)) continue;
    drawn += 1;
    const glyph = glyphOf(i, FOREMOST_RADIUS);
    blit(raster, glyph, (nodes.x[i] ?? 0) * ratio, (nodes.y[i] ?? 0) * ratio);
  }

  for (const stamp of scene.failing?.stamps ?? []) {
    blit(raster, cache.stamp(stamp), stamp.x * ratio, stamp.y * ratio);
  }

  for (const plate of scene.plates) {
    blit(raster, cache.stamp(plate), plate.x * ratio, plate.y * ratio);
  }

  for (const label of scene.labels) {
    blit(raster, cache.label(nodeLabelOf(scene, label)), label.x * ratio, label.y * ratio);
  }
}

export function isForemost({ nodes, rings }: Scene, i: number): boolean {
  const isPicked = ((nodes.flags[i] ?? 0) & (NODE_FLAG.selected | NODE_FLAG.hovered)) !== 0;
  return isPicked || nodes.status[i] === LEADER || rings.has(i);
}

/**
 * Returns a function that gives a node's sprite. Within one scene it caches them by status, flags
 * and radius.
 */
function glyphsOf(
  { nodes, greyed }: Scene,
  cache: SpriteCache,
  palette: Palette,
): (node: number, leastRadius: number) => Sprite {
  const known = new Map<number, Sprite>();
  return (node, leastRadius) => {
    // Round to whole pixels, so that zooming needs few different sprites.
    const radius = Math.round(Math.max(leastRadius, nodes.radii[node] ?? 0));
    const status = nodes.status[node] ?? 0;
    const flags = (nodes.flags[node] ?? 0) & ~NODE_FLAG.labelAbove;
    const key = (status * 1_024 + flags) * 64 + radius;
    const name = NODE_STATUSES[status] ?? "unknown";
    const sprite = known.get(key) ?? cache.glyph({ status: name, flags, radius, palette, greyed });
    known.set(key, sprite);
    return sprite;
  };
}

/** With more packets than this, their tails are drawn shorter. */
const CROWD = 400;
/** With more packets than this, they have no tails while the layout or the camera moves. */
const MANY_IN_MOTION = 300;

/**
 * Draws the packets, with less detail the more there are. Pass `isRough` while the layout or the
 * camera moves, to trade more detail for speed.
 */
export function drawPackets(
  raster: Raster,
  scene: Scene,
  cache: SpriteCache,
  ratio: number,
  isRough: boolean,
): void {
  const { packets } = scene;
  const { x, y, kind: kinds, direction } = packets;
  if (packets.count > MANY_PACKETS) {
    drawAlike(raster, scene, cache, ratio, 0);
  } else if (isRough && packets.count > MANY_IN_MOTION) {
    drawAlike(raster, scene, cache, ratio, packetSize(scene.nodes));
  } else {
    const size = packetSize(scene.nodes);
    const detail = packets.count > CROWD ? DETAIL.less : DETAIL.full;
    for (let i = 0; i < packets.count; i++) {
      const sprite = cache.packet(
        scene.lookOf(scene.kindName(kinds[i] ?? 0)),
        size,
        detail,
        direction[i] ?? 0,
      );
      blit(raster, sprite, (x[i] ?? 0) * ratio, (y[i] ?? 0) * ratio);
    }
  }
}

/** Draws messages that were lost, crossed out. */
export function drawCrosses(raster: Raster, scene: Scene, cache: SpriteCache, ratio: number): void {
  const size = packetSize(scene.nodes);
  for (const { x, y, kind, direction } of scene.crosses) {
    const sprite = cache.packet(scene.lookOf(scene.kindName(kind)), size, DETAIL.least, direction);
    blit(raster, sprite, x * ratio, y * ratio);
    blit(raster, cache.cross(size), x * ratio, y * ratio);
  }
}

/** Draws packets without a tail, or with size 0 as specks. */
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

  // Mark the whole raster as changed, since this many packets touch nearly every tile.
  if (packets.count > MANY_PACKETS) raster.tiles.all = true;
  for (let i = 0; i < packets.count; i++) {
    const kind = kinds[i] ?? 0;
    const direction = size === 0 ? 0 : (packets.direction[i] ?? 0);
    const key = size === 0 ? kind : kind * DIRECTIONS + direction;
    let sprite = sprites[key];
    if (sprite === undefined) {
      sprite = cache.packet(scene.lookOf(scene.kindName(kind)), size, DETAIL.least, direction);
      sprites[key] = sprite;
    }
    blit(raster, sprite, (x[i] ?? 0) * ratio, (y[i] ?? 0) * ratio);
  }
}
