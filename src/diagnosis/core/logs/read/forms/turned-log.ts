/**
 * Reads a file that begins with its newest line from its end, so that all else sees the order in
 * which it was written. Its lines then count up from minus their number to -1.
 */
import type { LinePlace } from "../log-fact.ts";
import { LineBlock } from "../search/line-block.ts";
import { unwrap } from "../wrappers/unwrap.ts";
import { preambleOf } from "./line-form.ts";

/** A longer file is read from its beginning. */
const HELD_BYTES = 16_000_000;
const SAMPLE = { bytes: 65_536, lines: 48 } as const;
const EXCERPT_LINES = 100;
/** Streams may follow each other, and a clock may jump. */
const STEPS_BACK_PER_STEP = 3;

/** `before`: the number of the line before the first. */
type BlockTaker = (block: LineBlock, before: number) => void;

export class TurnedLog {
  /** The lines that it hands over go back in time, but too seldom to be turned. */
  isUnclear = false;
  readonly #take: BlockTaker;
  readonly #year: number;
  /** Undefined until its beginning has come. */
  #direction: "forward" | "backward" | undefined;
  #held: { readonly texts: string[]; readonly before: number; bytes: number } | undefined;

  /** `isWhole`: the file has an end to wait for. */
  constructor(take: BlockTaker, year: number, isWhole: boolean) {
    this.#take = take;
    this.#year = year;
    if (!isWhole) this.#direction = "forward";
  }

  add(block: LineBlock, before: number): void {
    const { length } = block.bytes;
    if (this.#direction === undefined && this.#held === undefined && length >= SAMPLE.bytes)
      this.#decide(block);
    if (this.#direction === "forward") return this.#take(block, before);
    this.#held ??= { texts: [], before, bytes: 0 };
    const held = this.#held;
    held.texts.push(block.text(0, length));
    held.bytes += length;
    if (held.bytes > HELD_BYTES) this.#direction = "forward";
    if (this.#direction === undefined && held.bytes >= SAMPLE.bytes)
      this.#decide(new LineBlock(held.texts.join("")));
    if (this.#direction === "forward") this.end();
  }

  #decide(beginning: LineBlock): void {
    const lines = beginning.text(0, SAMPLE.bytes).split("\n").slice(0, -1);
    const direction = directionOf(lines, this.#year);
    this.isUnclear = direction === "unclear";
    this.#direction = direction === "backward" ? direction : "forward";
  }

  /** Hands over what is held. Any later lines are taken as they come. */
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
    // `journalctl -r` still begins with the line that has the year.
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
    if (time.at > last.at) up += 1;
    else down += 1;
  }
  // One step back may be between two excerpts.
  const isShort = lines.length <= EXCERPT_LINES;
  if (down > Math.max(Number(isShort), STEPS_BACK_PER_STEP * up)) return "backward";
  // The times alone order all other lines.
  const hasTies = timed > latest.size + up + down;
  return isShort && down > up && hasTies ? "unclear" : "forward";
}

/** Grows with each line that was written to a file. `turned`: the files read from their ends. */
export function placeIn(
  turned: ReadonlySet<string> | undefined,
  { file, line }: LinePlace,
): number {
  return turned?.size && turned.has(file) ? -line : line;
}
