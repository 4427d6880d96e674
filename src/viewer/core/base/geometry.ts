/** Points and sizes in two dimensions. World and screen coordinates share these types. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A node's place in the graph. `pinned` is true if the user dragged it there. */
export interface NodePosition extends Point {
  readonly pinned: boolean;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export function clamp(value: number, low: number, high: number): number {
  return value < low ? low : value > high ? high : value;
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}
