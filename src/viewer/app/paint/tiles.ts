/** Tracks which tiles of a raster have changed: only those are copied to the screen. */
export const TILE = 32;
const SHIFT = 5;

export interface Tiles {
  readonly columns: number;
  readonly rows: number;
  readonly marked: Uint8Array;
  /** All tiles are marked, whatever `marked` says. */
  all: boolean;
}

export function createTiles(width: number, height: number): Tiles {
  const columns = Math.ceil(width / TILE);
  const rows = Math.ceil(height / TILE);
  return { columns, rows, marked: new Uint8Array(columns * rows), all: false };
}

export function unmarkAll(tiles: Tiles): void {
  tiles.all = false;
  tiles.marked.fill(0);
}

/** Copies the marks from one grid of tiles to another of the same size. */
export function copyTiles(from: Tiles, to: Tiles): void {
  to.all = from.all;
  to.marked.set(from.marked);
}

export function addTiles(from: Tiles, to: Tiles): void {
  to.all ||= from.all;
  for (let i = 0; i < to.marked.length; i++) {
    to.marked[i] = (to.marked[i] ?? 0) | (from.marked[i] ?? 0);
  }
}

export function markTiles(
  tiles: Tiles,
  left: number,
  top: number,
  right: number,
  bottom: number,
): void {
  if (tiles.all) return;
  const firstColumn = Math.max(0, left >> SHIFT);
  const lastColumn = Math.min(tiles.columns - 1, right >> SHIFT);
  const lastRow = Math.min(tiles.rows - 1, bottom >> SHIFT);
  for (let row = Math.max(0, top >> SHIFT); row <= lastRow; row++) {
    const start = row * tiles.columns;
    for (let column = firstColumn; column <= lastColumn; column++) tiles.marked[start + column] = 1;
  }
}

/**
 * Calls `run` for each horizontal run of tiles that are marked in `a` or `b`, with its rectangle in
 * pixels. A run may include gaps of up to `gap` unmarked tiles.
 */
export function eachRun(
  a: Tiles,
  b: Tiles,
  gap: number,
  run: (x: number, y: number, width: number, height: number) => void,
): void {
  for (let row = 0; row < a.rows; row++) {
    let begin = -1;
    let end = -1;
    for (let column = 0; column < a.columns; column++) {
      const at = row * a.columns + column;
      if (a.marked[at] !== 1 && b.marked[at] !== 1) continue;
      if (begin >= 0 && column - end > gap) {
        run(begin * TILE, row * TILE, (end - begin) * TILE, TILE);
        begin = -1;
      }
      if (begin < 0) begin = column;
      end = column + 1;
    }

    if (begin >= 0) run(begin * TILE, row * TILE, (end - begin) * TILE, TILE);
  }
}

/**
 * Calls `block` with rectangles, in pixels, that together cover all tiles marked in `a` or `b`.
 * Runs below each other are joined as long as that adds at most `gap` unmarked tiles.
 */
export function eachBlock(
  a: Tiles,
  b: Tiles,
  gap: number,
  block: (x: number, y: number, width: number, height: number) => void,
): void {
  let left = 0;
  let top = 0;
  let right = 0;
  let bottom = 0;
  const flush = (): void => {
    if (right > left) block(left, top, right - left, bottom - top);
  };

  eachRun(a, b, gap, (x, y, width, height) => {
    const nextLeft = Math.min(left, x);
    const nextRight = Math.max(right, x + width);
    const isBelow = y === bottom && right > left;
    const joined = (nextRight - nextLeft) * (y + height - top);
    const apart = (right - left) * (bottom - top) + width * height;
    if (isBelow && joined - apart <= gap * TILE * TILE) {
      left = nextLeft;
      right = nextRight;
      bottom = y + height;
      return;
    }

    flush();
    left = x;
    top = y;
    right = x + width;
    bottom = y + height;
  });

  flush();
}

/** The fraction of the tiles that are marked in `a` or `b`. */
export function markedShare(a: Tiles, b: Tiles): number {
  if (a.all || b.all) return 1;
  let marked = 0;
  for (let i = 0; i < a.marked.length; i++) marked += (a.marked[i] ?? 0) | (b.marked[i] ?? 0);
  return a.marked.length === 0 ? 0 : marked / a.marked.length;
}

/**
 * Returns the first row of pixels that lies in a tile marked in `a` or `b`, and the row after the
 * last such one.
 */
export function markedRows(a: Tiles, b: Tiles): readonly [number, number] {
  if (a.all || b.all) return [0, a.rows * TILE];
  const isMarked = (at: number): boolean => a.marked[at] === 1 || b.marked[at] === 1;
  let first = 0;
  let last = a.marked.length - 1;
  while (first <= last && !isMarked(first)) first += 1;
  while (last >= first && !isMarked(last)) last -= 1;
  return [Math.floor(first / a.columns) * TILE, (Math.floor(last / a.columns) + 1) * TILE];
}
