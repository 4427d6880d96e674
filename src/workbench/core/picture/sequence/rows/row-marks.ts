/** Places the arrows, icons and words of one row, so that no word covers another. */
import { clamp, displayText } from "#viewer/core/base/index.ts";
import type { VoteOutcome } from "#viewer/core/picture/overlays/index.ts";
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import type { RequestNote } from "#viewer/core/event-log/index.ts";
import { isHeartbeat } from "#viewer/core/protocol/index.ts";
import { kindCountText } from "../sequence-text.ts";
import { PAUSE_MS, type SequenceRow, type RowMessages, lengthText, repliesText } from "./row.ts";

export type MeasureText = (text: string, font: { size: number; weight: number }) => number;

interface RowArea {
  /** The x of each node's lane, also beyond the visible range from `low` to `high`. */
  readonly places: ReadonlyMap<string, number>;
  readonly spacing: number;
  readonly low: number;
  readonly high: number;
  readonly fontSize: number;
  readonly measure: MeasureText;
}

export interface RowWord {
  readonly text: string;
  /** The x of the word's middle, and its width with padding. */
  readonly x: number;
  readonly width: number;
  readonly size: number;
  readonly weight: number;
  /** How the word is styled. A vote's outcome is drawn in a rounded box. */
  readonly look: NodeStatus | VoteOutcome | RequestNote["tone"] | "kind" | "tally" | "remark";
  /** The word is drawn above the arrows, because it would cover their ends if it stood on them. */
  readonly isAbove?: boolean;
  /** The vote's box is wide enough to include its tick or bar. */
  readonly hasMark?: boolean;
}

export interface RowMarks {
  readonly isReply: boolean;
  readonly arrows: readonly { from: number; to: number; isLost: boolean }[];
  readonly icons: readonly { x: number; status: NodeStatus }[];
  readonly words: readonly RowWord[];
  /** The x of the lane on which a client's request is marked. */
  readonly clientX?: number;
}

type Unplaced = Omit<RowWord, "x">;

/**
 * Places the arrows, icons and words of a row. `text` is shown instead if the row is a pause, or if
 * all its nodes are scrolled out of view.
 */
export function placeMarks(row: SequenceRow, text: string, area: RowArea): RowMarks {
  const { messages, changes = [], tally, request } = row;
  const { places, low, high } = area;

  const arrows = (messages?.links ?? []).flatMap(({ source, target, isLost }) => {
    const from = places.get(source);
    const to = places.get(target);
    if (from === undefined || to === undefined) return [];
    return Math.max(from, to) < low || Math.min(from, to) > high ? [] : [{ from, to, isLost }];
  });

  const icons = changes.flatMap((change) => {
    const x = places.get(change.node) ?? -1;
    return x < low || x > high ? [] : [{ ...change, x }];
  });

  const line = new WordLine(area, arrows, icons);
  const clientX = request && places.get(request.node);
  if (request && clientX !== undefined && clientX >= low && clientX <= high) {
    line.addRequest(clientX, request);
    return { isReply: false, arrows, icons, words: line.words, clientX };
  }

  if (messages !== undefined && arrows.length > 0) line.addLabel(messages, row);
  if (tally !== undefined) {
    const texts = [tally.text, tally.fraction ?? tally.text];
    line.addBeside(places.get(tally.candidate) ?? -1, texts, "tally");
  }

  for (const icon of icons) line.addBeside(icon.x, [icon.text], icon.status);
  if (arrows.length + icons.length === 0) line.addRemark(text);
  return { isReply: messages?.isReply === true, arrows, icons, words: line.words };
}

class WordLine {
  readonly words: RowWord[] = [];
  readonly #area: RowArea;
  readonly #icons: RowMarks["icons"];
  /** The leftmost and rightmost x that the row's arrows reach within the view. */
  readonly #left: number;
  readonly #right: number;
  readonly #small: number;

  constructor(area: RowArea, arrows: RowMarks["arrows"], icons: RowMarks["icons"]) {
    const ends = arrows.flatMap(({ from, to }) => [from, to]);
    this.#area = area;
    this.#icons = icons;
    this.#left = Math.max(area.low, Math.min(...ends));
    this.#right = Math.min(area.high, Math.max(...ends));
    this.#small = Math.round(area.fontSize * 0.4 + 6.6);
  }

  addRemark(text: string): void {
    const { low, high, spacing } = this.#area;
    const word = this.#word(text, "remark", this.#small);
    const middle = (low + high) / 2;
    this.#addInView(word, word.width < spacing ? this.#gapAt(middle) : middle);
  }

  /**
   * Adds the label of the row's messages: on the arrow if that leaves the heads visible, and
   * otherwise above it.
   */
  addLabel({ event, count, links }: RowMessages, row: SequenceRow): void {
    const spanMs = row.last - row.at;
    const { fontSize, spacing } = this.#area;
    const left = this.#left;
    const right = this.#right;
    const middle = (left + right) / 2;

    const addOnArrow = (word: Unplaced): boolean => {
      const width = word.width + 2.5 * fontSize;
      if (width > right - left) return false;
      if (width <= spacing) return this.#add(word, this.#gapAt(middle));
      return links.length === 1 && this.#add(word, middle);
    };

    const addAbove = (text: string): void =>
      this.#addInView({ ...this.#word(text, "kind", this.#small), isAbove: true }, middle);
    if (event.isGranted === undefined) {
      const during = spanMs > PAUSE_MS ? ` in ${lengthText(spanMs)}` : "";
      const outcome = event.outcome === "refused" ? ", not delivered" : "";

      // A row of several messages gets their kind, since their values may differ.
      const name =
        count === 1 && links.length === 1 ? (event.label ?? event.details) : event.details;
      const text = `${kindCountText(name, count)}${during}${outcome}${repliesText(row)}`;

      // Routine traffic mostly has long labels, so all of them get the small size.
      const isRoutine = row.step === undefined && isHeartbeat(event.details);
      const sizes = isRoutine ? [this.#small] : [fontSize, this.#small];
      if (sizes.some((size) => addOnArrow(this.#word(text, "kind", size)))) return;

      if (left === right) this.addBeside(left, [text], "kind");
      if (this.words.length === 0) addAbove(text);
      return;
    }

    const vote = event.isGranted ? "granted" : "refused";
    const word = this.#word(count > 1 ? `${count} ${vote}` : vote, vote, fontSize - 2);
    const pill = { ...word, width: word.width + 2 * word.size, hasMark: true };
    const plain = { ...word, width: word.width + 6 };
    if (!addOnArrow(pill) && !addOnArrow(plain)) addAbove(word.text);
  }

  /** Adds a request's words beside its mark, or else above it. */
  addRequest(lane: number, { text, tone }: RequestNote): void {
    this.addBeside(lane, [text], tone, [this.#area.fontSize]);
    if (this.words.length > 0) return;
    this.#addInView({ ...this.#word(text, tone, this.#small), isAbove: true }, lane);
  }

  /** Adds the first of the texts that has room beside a lane, clear of the arrows if it can. */
  addBeside(
    lane: number,
    texts: readonly string[],
    look: RowWord["look"],
    sizes = [this.#area.fontSize, this.#small],
  ): void {
    const { fontSize, low, high } = this.#area;
    if (lane < low || lane > high) return;

    const sides = lane > (low + high) / 2 + 1 ? [1, -1] : [-1, 1];
    const options = texts.flatMap((text) =>
      sizes.flatMap((size) =>
        sides.map((side) => {
          const isOnArrow = lane + side > this.#left && lane + side < this.#right;
          const word = {
            ...this.#word(text, look, isOnArrow ? this.#small : size),
            isAbove: isOnArrow,
          };
          const gap = fontSize * (look === "tally" && !isOnArrow ? 0.4 : 0.9);
          return { word, isOnArrow, x: lane + side * (gap + word.width / 2) };
        }),
      ),
    );

    options.sort((a, b) => Number(a.isOnArrow) - Number(b.isOnArrow));
    for (const { word, x } of options) if (this.#add(word, x)) return;
  }

  /** Returns the x midway between the two lanes on either side of `x`. */
  #gapAt(x: number): number {
    const { places, spacing } = this.#area;
    const [first = 0] = places.values();
    return first + (Math.floor((x + 1 - first) / spacing) + 0.5) * spacing;
  }

  #word(full: string, look: RowWord["look"], size: number): Unplaced {
    const { measure, low, high } = this.#area;
    const weight = look === "kind" || look === "remark" ? 400 : 700;
    const widthOf = (text: string): number => measure(text, { size, weight }) + size * 0.6;
    const share = (high - low) / widthOf(full);
    const text = share < 1 ? displayText(full, Math.floor(full.length * share * 0.9)) : full;
    return { text, look, size, weight, width: widthOf(text) };
  }

  #addInView(word: Unplaced, x: number): void {
    const { low, high } = this.#area;
    this.words.push({ ...word, x: clamp(x, low + word.width / 2, high - word.width / 2) });
  }

  #add(word: Unplaced, x: number): boolean {
    const { low, high, fontSize } = this.#area;
    const half = word.width / 2;
    const hasRoom =
      x - half >= low &&
      x + half <= high &&
      this.words.every((other) => Math.abs(other.x - x) >= half + other.width / 2) &&
      this.#icons.every((icon) => Math.abs(icon.x - x) >= half + fontSize * 0.8);
    if (hasRoom) this.words.push({ ...word, x });
    return hasRoom;
  }
}
