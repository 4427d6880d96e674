/** Remembers where sprites were drawn (“blitted”) on the backdrop, so that they can be erased. */
import { type BlitListener, type Raster, type Sprite, layoutFor } from "./raster.ts";

/** The most sprites that `BlitLog` records. With more, restoring whole tiles is faster. */
const MOST_LOGGED = 2_500;

/**
 * Records the sprites drawn over the backdrop, so that exactly their pixels can be restored. That
 * is faster than restoring tiles: a thousand packets cover only a tenth of the area of the tiles
 * that they touch.
 */
export class BlitLog implements BlitListener {
  readonly #sprites: Sprite[] = [];
  readonly #x = new Int32Array(MOST_LOGGED);
  readonly #y = new Int32Array(MOST_LOGGED);
  #count = 0;
  /** The log has everything that was drawn on the backdrop, so `undo` would erase it all. */
  isComplete = false;

  /** Starts a new log. Call it when the raster shows only the backdrop. */
  begin(): void {
    this.#count = 0;
    this.isComplete = true;
  }

  /** Invalidates the log, because something other than a sprite is being drawn. */
  giveUp(): void {
    this.isComplete = false;
  }

  add(sprite: Sprite, x: number, y: number): void {
    if (!this.isComplete) return;
    if (this.#count === MOST_LOGGED) {
      this.isComplete = false;
      return;
    }

    this.#sprites[this.#count] = sprite;
    this.#x[this.#count] = x;
    this.#y[this.#count] = y;
    this.#count += 1;
  }

  /** Restores the pixels from `under`, which has the raster's size. */
  undo(raster: Raster, under: Uint32Array): void {
    for (let i = 0; i < this.#count; i++) {
      const sprite = this.#sprites[i];
      if (sprite !== undefined) erase(raster, sprite, this.#x[i] ?? 0, this.#y[i] ?? 0, under);
    }
  }
}

/** Copies the pixels that a sprite at `x`, `y` has covered from `under` back into the raster. */
function erase(raster: Raster, sprite: Sprite, x: number, y: number, under: Uint32Array): void {
  const { pixels, width, height } = raster;
  const { count, left, right, top, bottom, dx, dy } = sprite;
  const isInside = x + left >= 0 && y + top >= 0 && x + right < width && y + bottom < height;

  if (isInside) {
    // Restoring the gaps within a row is safe, because only sprites lie above the backdrop.
    const { rows } = layoutFor(sprite, width);
    const middle = y * width + x;
    for (let i = 0; i < rows.length; i += 2) {
      const from = middle + (rows[i] ?? 0);
      const to = from + (rows[i + 1] ?? 0);
      for (let at = from; at < to; at++) pixels[at] = under[at] ?? 0;
    }
    return;
  }

  // At the edge of the raster, go pixel by pixel.
  for (let i = 0; i < count; i++) {
    const px = x + (dx[i] ?? 0);
    const py = y + (dy[i] ?? 0);
    if (px < 0 || py < 0 || px >= width || py >= height) continue;
    pixels[py * width + px] = under[py * width + px] ?? 0;
  }
}
