/** Paints an election timer as it is at one instant. */
import type { Point } from "../../base/index.ts";
import { type Palette, type TimerRing, timerColors } from "../theme/index.ts";
import type { Strokes } from "./pen.ts";

/** A whole ring has this many straight pieces, which looks round at any size of a node. */
const PIECES = 40;

/** Paints a timer's ring. `share` is the part of the timeout that is left, from 0 to 1. */
export function paintTimer(
  strokes: Strokes,
  ring: TimerRing & Point,
  share: number,
  palette: Palette,
): void {
  const { track, left } = timerColors(palette);
  strokes.polygons(arcs(ring, share, 1), { fill: track });
  strokes.polygons(arcs(ring, 0, share), { name: "timer", fill: left });
}

/**
 * Returns a part of the ring as polygons, one for each half that it touches. Splitting it saves the
 * rasteriser from scanning the hole in the middle.
 */
function arcs(ring: TimerRing & Point, from: number, to: number): Point[][] {
  const right = from < Math.min(to, 0.5) ? [arc(ring, from, Math.min(to, 0.5))] : [];
  const left = Math.max(from, 0.5) < to ? [arc(ring, Math.max(from, 0.5), to)] : [];
  return [...right, ...left];
}

/** The outline of a part of the ring. Its ends are in turns, clockwise from the top. */
function arc({ x, y, radius, width }: TimerRing & Point, from: number, to: number): Point[] {
  const pieces = Math.ceil((to - from) * PIECES);
  const outer: Point[] = [];
  const inner: Point[] = [];
  for (let i = 0; i <= pieces; i++) {
    const angle = 2 * Math.PI * (from + ((to - from) * i) / pieces);
    const across = Math.sin(angle);
    const up = Math.cos(angle);
    outer.push({ x: x + across * (radius + width / 2), y: y - up * (radius + width / 2) });
    inner.push({ x: x + across * (radius - width / 2), y: y - up * (radius - width / 2) });
  }
  return [...outer, ...inner.toReversed()];
}
