/** Keeps strips of earlier zoom levels: they are stretched into place until new ones are drawn. */
export interface StripImage {
  readonly canvas: HTMLCanvasElement;
  /** In milliseconds since the source began. */
  readonly from: number;
  readonly to: number;
  /** The position of the first lane when it was drawn, in CSS pixels. */
  readonly firstLane: number;
}

/** The number of zoom levels that are kept. */
const GENERATIONS = 3;

export class StaleStrips {
  #generations: (readonly StripImage[])[] = [];

  get isEmpty(): boolean {
    return this.#generations.length === 0;
  }

  clear(): void {
    this.#generations = [];
  }

  add(pieces: readonly StripImage[]): void {
    if (pieces.length === 0) return;
    const sorted = pieces.toSorted((a, b) => a.from - b.from);
    this.#generations = [sorted, ...this.#generations].slice(0, GENERATIONS);
  }

  /** The images of one zoom level, if they cover the whole range. */
  covering(from: number, to: number): readonly StripImage[] | undefined {
    for (const pieces of this.#generations) {
      const inside = pieces.filter((piece) => piece.to > from && piece.from < to);
      let until = from;
      // A gap of less than a pixel is allowed between two images.
      const slack = (to - from) * 0.01;
      for (const piece of inside)
        if (piece.from <= until + slack) until = Math.max(until, piece.to);
      if (until >= to - slack) return inside;
    }
    return undefined;
  }
}
