/**
 * Reverses a file that begins with its newest line, so that later code sees the oldest line first.
 * The reversed lines get negative numbers, which still rise: from -N to -1.
 */
import type { LinePlace } from "../log-fact.ts";
import { LineBlock } from "../search/line-block.ts";
import { unwrap } from "../wrappers/unwrap.ts";
import { preambleOf } from "./line-form.ts";

/** The size of the largest file that is buffered and reversed. A larger one is read as it is. */
const HELD_BYTES = 16_000_000;
const SAMPLE = { bytes: 65_536, lines: 48 } as const;
const EXCERPT_LINES = 100;
/**
 * A file is newest first if it has more than this many steps back in time for each step forward.
 * Some steps forward are allowed, for concatenated streams and clock jumps.
 */
const STEPS_BACK_PER_STEP = 3;

/** Receives a block. `before` is the number of the line before the block's first line. */
type BlockTaker = (block: LineBlock, before: number) => void;

export class TurnedLog {
  /** True if the lines go back in time, but too rarely to justify reversing them. */
  isUnclear = false;
  readonly #take: BlockTaker;
  readonly #year: number;
  /** The direction of time in the file. Undefined until enough lines have arrived. */
  #direction: "forward" | "backward" | undefined;
  #held: { readonly texts: string[]; readonly before: number; bytes: number } | undefined;

  /** `isWhole` says that the file will end. A followed file doesn't, so it is never reversed. */
  constructor(take: BlockTaker, year: number, isWhole: boolean) {
    this.#take = take;
    this.#year = year;
    if (!isWhole) this.#direction = "forward";
  }

  add(block: LineBlock, before: number): void {
    const { length } = block.bytes;
    if (this.#direction === undefined && this.#held === undefined && length >= SAMPLE.bytes) {
      this.#decide(block);
    }

    if (this.#direction === "forward") return this.#take(block, before);
    this.#held ??= { texts: [], before, bytes: 0 };
    const held = this.#held;
    held.texts.push(block.text(0, length));
    held.bytes += length;
    if (held.bytes > HELD_BYTES) this.#direction = "forward";

    if (this.#direction === undefined && held.bytes >= SAMPLE.bytes) {
      this.#decide(new LineBlock(held.texts.join("")));
    }

    if (this.#direction === "forward") this.end();
  }

  #decide(beginning: LineBlock): void {
    const lines = beginning.text(0, SAMPLE.bytes).split("\n").slice(0, -1);
    const direction = directionOf(lines, this.#year);
    this.isUnclear = direction === "unclear";
    this.#direction = direction === "backward" ? direction : "forward";
  }

  /** Passes on the buffered lines, reversed if necessary. Later lines pass straight through. */
  end(): void {
    if (this.#held === undefined) return;
    const { texts, before } = this.#held;
    this.#held = undefined;
    if (this.#direction === undefined) this.#decide(new LineBlock(texts.join("")));
    const isForward = this.#direction === "forward";
    this.#direction = "forward";
    if (!isForward) return this.#turn(texts.join(""), before);

    let line = before;
    for (const text of texts) {
      const block = new LineBlock(text);
      this.#take(block, line);
      line += block.found.count;
    }

    this.isUnclear = false;
  }

  #turn(text: string, before: number): void {
    const lines = text.split("\n").slice(0, -1);
    const after = before + lines.length + 1;
    // Keep the preamble first: even `journalctl -r` begins with the header that has the year.
    const preamble = lines.splice(0, preambleOf(lines));
    if (preamble.length > 0) this.#take(new LineBlock(`${preamble.join("\n")}\n`), before);
    this.#take(new LineBlock(`${lines.toReversed().join("\n")}\n`), -after);
  }
}

export function directionOf(
  all: readonly string[],
  year: number,
): "forward" | "backward" | "unclear" {
  const lines = all.filter((text) => text !== "");
  const step = Math.ceil(lines.length / SAMPLE.lines);
  const latest = new Map<string, { readonly at: number; readonly precisionMs: number }>();
  let up = 0;
  let down = 0;
  let timed = 0;
  for (const text of lines.filter((_, at) => at % step === 0)) {
    const { host, time, message } = unwrap(text, year);
    if (time === undefined || message === "") continue;

    timed += 1;
    const key = `${host} ${time.hasZone} ${time.lacks}`;
    const last = latest.get(key) ?? time;
    latest.set(key, time);
    if (Math.abs(time.at - last.at) < Math.max(time.precisionMs, last.precisionMs)) continue;

    if (time.at > last.at) {
      up += 1;
    } else {
      down += 1;
    }
  }

  // In a short text, a single step back may only be the boundary between two excerpts.
  const isShort = lines.length <= EXCERPT_LINES;
  if (down > Math.max(Number(isShort), STEPS_BACK_PER_STEP * up)) return "backward";

  // The direction matters only if some lines share a time. All others can be sorted by time.
  const hasTies = timed > latest.size + up + down;
  return isShort && down > up && hasTies ? "unclear" : "forward";
}

/**
 * A key that sorts a file's lines in writing order. `turned` names the files that were reversed.
 */
export function placeIn(
  turned: ReadonlySet<string> | undefined,
  { file, line }: LinePlace,
): number {
  return turned?.size && turned.has(file) ? -line : line;
}
