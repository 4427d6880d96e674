/** The shapes of nodes, packets and marks as SVG paths around (0, 0), for canvas, SVG and React. */
import type { Point } from "../../base/index.ts";

const round = (value: number): number => Math.round(value * 100) / 100;

/** A circle, or with two radii an ellipse. Clockwise from the right, as a canvas draws an arc. */
export function circlePath(radius: number, radiusY = radius): string {
  const x = round(radius);
  const y = round(radiusY);
  return `M${x} 0A${x} ${y} 0 1 1 -${x} 0A${x} ${y} 0 1 1 ${x} 0Z`;
}

/** A regular polygon with a corner at the top; `reach`: from the middle to a corner. */
export function polygonPath(reach: number, corners: number): string {
  const points = Array.from({ length: corners }, (_, corner) => {
    const angle = (corner / corners) * 2 * Math.PI - Math.PI / 2;
    return `${round(reach * Math.cos(angle))} ${round(reach * Math.sin(angle))}`;
  });
  return `M${points.join("L")}Z`;
}

/** A polygon with these corners, enlarged by `size` and turned clockwise by `angle` radians. */
export function turnedPath(
  xs: readonly number[],
  ys: readonly number[],
  size: number,
  angle: number,
): string {
  const cos = Math.cos(angle) * size;
  const sin = Math.sin(angle) * size;
  const corners = xs.map((x, i) => {
    const y = ys[i] ?? 0;
    return `${round(x * cos - y * sin)} ${round(x * sin + y * cos)}`;
  });
  return `M${corners.join("L")}Z`;
}

export function boxPath(halfWidth: number, halfHeight = halfWidth): string {
  const x = round(halfWidth);
  const y = round(halfHeight);
  return `M-${x} -${y}H${x}V${y}H-${x}Z`;
}

export function crossPath(reach: number): string {
  const r = round(reach);
  return `M-${r} -${r}L${r} ${r}M-${r} ${r}L${r} -${r}`;
}

/** A diagonal stroke from the lower left to the upper right. */
export function slashPath(reach: number): string {
  const r = round(reach);
  return `M-${r} ${r}L${r} -${r}`;
}

/** The point on a circle at this part of a turn, clockwise from the top. */
export function pointAtTurn(radius: number, turn: number): Point {
  const angle = 2 * Math.PI * turn;
  return { x: round(radius * Math.sin(angle)), y: round(-radius * Math.cos(angle)) };
}

/** A piece of a ring between two parts of a turn. It leaves an even `gap` to the next piece. */
export function sectorPath(
  inner: number,
  outer: number,
  from: number,
  to: number,
  gap: number,
): string {
  const arc = (radius: number, start: number, end: number): string => {
    const inset = (Math.sign(end - start) * gap) / (4 * Math.PI * radius);
    const first = pointAtTurn(radius, start + inset);
    const last = pointAtTurn(radius, end - inset);
    const isLong = Math.abs(end - start - 2 * inset) > 0.5;
    const flags = `${Number(isLong)} ${Number(end > start)}`;
    return `${first.x} ${first.y}A${round(radius)} ${round(radius)} 0 ${flags} ${last.x} ${last.y}`;
  };
  return `M${arc(outer, from, to)}L${arc(inner, to, from)}Z`;
}
