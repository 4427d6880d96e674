/**
 * Places labels such as “38 heartbeats” on arrows that stand for several messages. It places as
 * many as fit without covering one another.
 */
import { ARROW_FLAG, type Arrows, type SequenceScene } from "./sequence-scene.ts";
import { kindCountText } from "./sequence-text.ts";
import { wordEdges } from "./lane-words.ts";

export interface ArrowLabel {
  /** The left end of the text, at half its height. */
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

const MAX_LABELS = 240;
/**
 * An arrow gets a label only if it stands for at least this many messages. For fewer, a label would
 * say little and hide much.
 */
const MIN_REPEATS = 3;
const CHARACTER_PX = 6.4;
const HEIGHT_PX = 14;
/**
 * A label's distance from the receiver's lane, in pixels. It goes at that end because one sender's
 * arrows are furthest apart there.
 */
const FROM_TARGET = 15;
const BESIDE = 6;

type LabelledArea = Pick<SequenceScene, "size" | "plot" | "orientation" | "kindName" | "remarks">;

export class ArrowLabels {
  readonly #area: LabelledArea;
  readonly #columns: number;
  readonly #rows: number;
  readonly #taken: Uint8Array;
  readonly list: ArrowLabel[] = [];

  constructor(ground: LabelledArea) {
    this.#area = ground;
    this.#columns = Math.ceil(ground.size.width / CHARACTER_PX) + 1;
    this.#rows = Math.ceil(ground.size.height / HEIGHT_PX) + 1;
    this.#taken = new Uint8Array(this.#columns * this.#rows);
    for (const word of ground.remarks.words) {
      this.#reserve(wordEdges(word)[0], word.y, word.text.length);
    }
  }

  /** Labels the bundled ones among `arrows`. `dx` and `dy` are the arrows' offset on the canvas. */
  add(arrows: Arrows, dx = 0, dy = 0): void {
    for (let n = 0; n < arrows.count && this.list.length < MAX_LABELS; n++) {
      const isBundle = ((arrows.flags[n] ?? 0) & ARROW_FLAG.bundle) !== 0;
      if (isBundle && (arrows.repeats[n] ?? 0) >= MIN_REPEATS) this.#put(arrows, n, dx, dy);
    }
  }

  #put(arrows: Arrows, n: number, dx: number, dy: number): void {
    const { orientation, plot, kindName } = this.#area;
    const x1 = (arrows.x1[n] ?? 0) + dx;
    const y1 = (arrows.y1[n] ?? 0) + dy;
    const x2 = (arrows.x2[n] ?? 0) + dx;
    const y2 = (arrows.y2[n] ?? 0) + dy;
    const length = Math.hypot(x2 - x1, y2 - y1) || 1;
    const back = Math.min(FROM_TARGET, length / 2) / length;
    const anchor = x2 + (x1 - x2) * back;
    const y = y2 + (y1 - y2) * back - (orientation === "across" ? 0 : HEIGHT_PX * 0.7);
    const repeats = arrows.repeats[n] ?? 1;
    for (const text of [kindCountText(kindName(arrows.kind[n] ?? 0), repeats), `${repeats}`]) {
      const width = text.length * CHARACTER_PX;
      // If the lanes are vertical, a label must fit along its arrow. A longer one would seem to
      // belong to the next pair of lanes.
      const isAlongArrow = orientation !== "across" && x1 !== x2;
      if (isAlongArrow && width > Math.abs(anchor - x1)) continue;

      const x = isAlongArrow ? anchor - (x1 < x2 ? width : 0) : anchor + BESIDE;
      if (x < plot.x || x + width > plot.x + plot.width) continue;
      if (!this.#reserve(x, y, text.length)) continue;

      this.list.push({ x, y, text });
      return;
    }
  }

  /**
   * Marks the grid cells under a text as taken. Returns false if one of them is taken already, or
   * lies outside the view.
   */
  #reserve(x: number, y: number, characters: number): boolean {
    // A text covers two rows of the grid unless it fits one exactly.
    const top = Math.floor((y - HEIGHT_PX / 2) / HEIGHT_PX);
    const bottom = Math.floor((y + HEIGHT_PX / 2 - 0.01) / HEIGHT_PX);
    const first = Math.floor(x / CHARACTER_PX) - 1;
    const last = first + characters + 2;
    if (top < 0 || bottom >= this.#rows || first < 0 || last >= this.#columns) return false;

    for (let row = top; row <= bottom; row++) {
      const begin = row * this.#columns;
      if (this.#taken.subarray(begin + first, begin + last + 1).includes(1)) return false;
    }

    for (let row = top; row <= bottom; row++) {
      this.#taken.fill(1, row * this.#columns + first, row * this.#columns + last + 1);
    }

    return true;
  }
}
