/** Draws the nodes, and above the packets the names and those nodes that must stand out. */
import { NODE_FLAG, type Scene, type SceneLabel } from "../../../core/picture/scene/index.ts";
import { NODE_STATUSES, PALETTES, type Palette } from "../../../core/picture/theme/index.ts";
import { type Raster, type Sprite, blit } from "./raster.ts";
import type { SpriteCache } from "./sprite-cache.ts";

/** With more nodes than this, all tiles count as changed. */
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

/** Draws names, leaders, and the selected and hovered nodes on top. */
export function drawForemost(
  raster: Raster,
  scene: Scene,
  cache: SpriteCache,
  ratio: number,
): void {
  const { nodes } = scene;
  const glyphOf = glyphsOf(scene, cache, PALETTES[scene.theme]);
  let drawn = 0;
  for (let i = 0; i < nodes.count && drawn < FOREMOST_MOST; i++) {
    if (!isForemost(scene, i)) continue;
    drawn += 1;
    const glyph = glyphOf(i, FOREMOST_RADIUS);
    blit(raster, glyph, (nodes.x[i] ?? 0) * ratio, (nodes.y[i] ?? 0) * ratio);
  }
  for (const label of scene.labels) drawLabel(raster, scene, cache, ratio, label);
}

function isForemost({ nodes }: Scene, i: number): boolean {
  const isPicked = ((nodes.flags[i] ?? 0) & (NODE_FLAG.selected | NODE_FLAG.hovered)) !== 0;
  return isPicked || nodes.status[i] === LEADER;
}

function drawLabel(
  raster: Raster,
  { nodes, greyed, theme }: Scene,
  cache: SpriteCache,
  ratio: number,
  { node, name, detail, size, isBold, anchor, x, y, box }: SceneLabel,
): void {
  const palette = PALETTES[theme];
  const flags = nodes.flags[node] ?? 0;
  const isOld = greyed || (flags & NODE_FLAG.stale) !== 0;
  const status = NODE_STATUSES[nodes.status[node] ?? 0] ?? "unknown";
  const color = (flags & NODE_FLAG.hindered) === 0 ? palette.text[status] : palette.alarm;
  const sprite = cache.label({
    name,
    detail,
    size,
    isBold,
    anchor,
    color: isOld ? palette.muted : palette.ink,
    detailColor: isOld ? palette.muted : color,
    plate: palette.background,
    width: Math.ceil(box.right - box.left),
  });
  blit(raster, sprite, x * ratio, y * ratio);
}

/** Caches the glyphs of one scene by status, flags and radius. */
function glyphsOf(
  { nodes, greyed }: Scene,
  cache: SpriteCache,
  palette: Palette,
): (node: number, leastRadius: number) => Sprite {
  const known: Sprite[] = [];
  return (node, leastRadius) => {
    // Whole pixels, so that a zoom needs few sprites.
    const radius = Math.round(Math.max(leastRadius, nodes.radii[node] ?? 0));
    const status = nodes.status[node] ?? 0;
    const flags = (nodes.flags[node] ?? 0) & ~NODE_FLAG.labelAbove;
    return (known[(status * 64 + flags) * 64 + radius] ??= cache.glyph({
      status: NODE_STATUSES[status] ?? "unknown",
      flags,
      radius,
      palette,
      greyed,
    }));
  };
}
