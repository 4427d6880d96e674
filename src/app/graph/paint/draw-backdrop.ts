/** Draws the backdrop of the packets: edges, flows and nodes. */
import { PALETTES, type Palette } from "../../../core/picture/theme/index.ts";
import { EDGE_LEVEL, type Scene, loopOf, wireBetween } from "../../../core/picture/scene/index.ts";
import { pixelOf } from "./color.ts";
import { drawNodes } from "./draw-nodes.ts";
import { drawCrosses } from "./draw-packets.ts";
import { type LinePen, drawCircle, drawEllipse, drawHairline, drawLine } from "./draw-lines.ts";
import { type Raster, blit } from "./raster.ts";
import type { SpriteCache } from "./sprite-cache.ts";

/** With more edges than this all are hairlines. */
const MANY_EDGES = 1_200;
const MANY_IN_MOTION = 60;
/** By EDGE_LEVEL. */
const EDGE_WIDTHS = [1.25, 1] as const;

/** `isRough`: everything moves, and speed matters more than detail. */
export function drawBackdrop(
  raster: Raster,
  scene: Scene,
  cache: SpriteCache,
  ratio: number,
  isRough: boolean,
): void {
  const palette = PALETTES[scene.theme];
  const { count } = scene.edges;
  drawOrbits(raster, scene, palette, ratio);
  if (count > (isRough ? MANY_IN_MOTION : MANY_EDGES)) drawManyEdges(raster, scene, palette, ratio);
  else drawEdges(raster, scene, palette, ratio);
  drawSweeps(raster, scene, palette, ratio);
  drawCrosses(raster, scene, cache, ratio);
  drawDepartures(raster, scene, cache, ratio);
  drawNodes(raster, scene, cache, ratio);
}

function drawOrbits(raster: Raster, { orbits }: Scene, palette: Palette, ratio: number): void {
  const pen = { rgb: pixelOf(palette.line) & 0xffffff, alpha: 1, width: ratio };
  for (const { x, y, radiusX, radiusY } of orbits) {
    drawEllipse(raster, x * ratio, y * ratio, radiusX * ratio, radiusY * ratio, pen);
  }
}

function drawEdges(raster: Raster, scene: Scene, palette: Palette, ratio: number): void {
  const { edges, nodes } = scene;
  const colors = edgeColors(palette, scene.greyed);
  const rgb = pixelOf(palette.edge) & 0xffffff;
  for (let i = 0; i < edges.count; i++) {
    const from = edges.from[i] ?? 0;
    const to = edges.to[i] ?? 0;
    const level = edges.level[i] ?? 0;
    const color = (colors[level] ?? 0) & 0xffffff;
    const pen: LinePen = { rgb: color, alpha: 1, width: (EDGE_WIDTHS[level] ?? 1) * ratio };
    if (from === to) {
      const { x, y, radius } = loopOf(nodes, from);
      drawCircle(raster, x * ratio, y * ratio, radius * ratio, pen);
      continue;
    }
    const [x1, y1, x2, y2] = wireBetween(nodes, from, to);
    const line = [x1 * ratio, y1 * ratio, x2 * ratio, y2 * ratio] as const;
    const flow = edges.flow[i] ?? 0;
    if (flow > 0) drawLine(raster, ...line, { rgb, alpha: 0.22, width: flow * ratio });
    drawLine(raster, ...line, pen);
  }
}

function drawManyEdges(raster: Raster, scene: Scene, palette: Palette, ratio: number): void {
  const { edges, nodes } = scene;
  const colors = edgeColors(palette, scene.greyed);
  if (edges.count > MANY_EDGES) raster.tiles.all = true;
  const { x, y } = nodes;
  for (let i = 0; i < edges.count; i++) {
    const from = edges.from[i] ?? 0;
    const to = edges.to[i] ?? 0;
    const color = colors[edges.level[i] ?? 0] ?? 0;
    const x1 = (x[from] ?? 0) * ratio;
    const y1 = (y[from] ?? 0) * ratio;
    drawHairline(raster, x1, y1, (x[to] ?? 0) * ratio, (y[to] ?? 0) * ratio, color);
  }
}

/** The colour of each level, as a pixel. */
function edgeColors(palette: Palette, greyed: boolean): readonly number[] {
  const colors: number[] = [];
  colors[EDGE_LEVEL.usual] = pixelOf(greyed ? palette.border : palette.edge);
  colors[EDGE_LEVEL.quiet] = pixelOf(palette.border);
  return colors;
}

function drawSweeps(raster: Raster, scene: Scene, palette: Palette, ratio: number): void {
  const rgb = pixelOf(palette.status.leader) & 0xffffff;
  for (const { x, y, age } of scene.sweeps) {
    const outwards = 1 - (1 - age) ** 3;
    const radius = (scene.nodes.radius * 1.2 + outwards * 70) * ratio;
    const pen = { rgb, alpha: 0.8 * (1 - age), width: (3 - 2 * age) * ratio };
    drawCircle(raster, x * ratio, y * ratio, radius, pen);
  }
}

/** A node that left shrinks until it is gone. */
function drawDepartures(raster: Raster, scene: Scene, cache: SpriteCache, ratio: number): void {
  const palette = PALETTES[scene.theme];
  for (const { x, y, age } of scene.departures) {
    const radius = Math.round(scene.nodes.radius * (1 - age));
    if (radius < 2) continue;
    const glyph = { status: "ghost", flags: 0, radius, palette, greyed: true } as const;
    blit(raster, cache.glyph(glyph), x * ratio, y * ratio);
  }
}
