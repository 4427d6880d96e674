/**
 * Counts the warnings and errors of logs by shape and by second, in bounded memory. An outage
 * repeats a few lines very often, so a line is parsed only if none like it was seen before.
 */
import type { FileContext } from "../file-context.ts";
import { joinedLinesIn } from "../forms/joined-lines.ts";
import { type LineBlock, MARK } from "../search/line-block.ts";
import type { MarkedLine } from "../search/word-search.ts";
import { HOUR_MS } from "../times.ts";
import { Fingerprints, stemOf } from "./fingerprints.ts";
import { type WarningLine, warningIn } from "./warning-line.ts";

/** Lines of one shape that were written close together. */
interface WarningBurst {
  /** The first line's time, rounded down to a second. Undefined if the file has no timestamps. */
  readonly from: number | undefined;
  to: number | undefined;
  /** The line number of the burst's first line. */
  readonly line: number;
  count: number;
}

/** The warnings with one shape and writer in one file. `message` comes from the first of them. */
export interface ShapeTally extends WarningLine {
  readonly file: string;
  bursts: WarningBurst[];
}

const SHAPES_LIMIT = 2_000;
const BURSTS_LIMIT = 40_000;
const FINGERPRINTS_LIMIT = 20_000;
/** How many bytes before a line without a time, such as a panic, are searched for a timestamp. */
const NEAR_BYTES = 4_000;

/** The file, or section of a file, that warnings come from. */
interface WarningSource {
  readonly file: string;
  /** The name in the section's header, such as the file name that `tail` prints. */
  readonly header?: string | undefined;
  readonly context: FileContext;
}

/** What the lines with one fingerprint have in common. */
interface KnownLine {
  /** True if the line is a record that holds several log lines. */
  readonly isJoined: boolean;
  readonly tally: ShapeTally | undefined;
  /** The hour of the last such line: a hash of its date and hour as written, and its Unix time. */
  hour?: { readonly hash: number; readonly at: number };
}

export class WarningCollector {
  readonly #byShape = new Map<string, ShapeTally>();
  readonly #known = new Map<number, KnownLine>();
  #source: WarningSource | undefined;
  #bursts = 0;
  /** The maximum duration of a burst. It doubles whenever there are too many bursts. */
  #grainMs = 1_000;

  get tallies(): readonly ShapeTally[] {
    return [...this.#byShape.values()];
  }

  /** Counts the warnings in a block. `before` is the number of the line before the block. */
  add(source: WarningSource, block: LineBlock, before: number): void {
    if (source !== this.#source) this.#known.clear();
    this.#source = source;
    const fingerprints = new Fingerprints(block.bytes);
    for (const line of block.found.marked) {
      if ((line.marks & MARK.warning) === 0) continue;
      const known = this.#knownLine(source, block, line, fingerprints.of(line));
      const number = Math.abs(before + line.index + 1);
      if (known.isJoined) this.#addJoined(source, block.text(line.from, line.to), number);
      if (known.tally === undefined) continue;
      const at = timeOf(block, line, known, source) ?? near(block, line, source);
      this.#count(known.tally, { from: at, to: at, line: number, count: 1 });
    }
  }

  /** Takes over what another collector has counted. */
  absorb(tallies: readonly ShapeTally[]): void {
    for (const { bursts, ...warning } of tallies) {
      const tally = this.#tallyOf(warning.file, warning);
      for (const burst of bursts) this.#count(tally, burst);
    }
  }

  move(file: string, byMs: number): void {
    const moved = (at?: number): number | undefined => at && at + byMs;
    for (const tally of this.tallies.filter((each) => each.file === file)) {
      tally.bursts = tally.bursts.map((b) => ({ ...b, from: moved(b.from), to: moved(b.to) }));
    }
    this.#known.clear();
  }

  #addJoined(source: WarningSource, record: string, line: number): void {
    const { file, header, context } = source;
    let at: number | undefined;
    for (const text of joinedLinesIn(record, context.year) ?? []) {
      const warning = warningIn(text, () => context.unwrap(text));
      if (warning === undefined) continue;
      at = parsedTime(text, source) ?? at;
      this.#count(this.#tallyOf(file, warning, header), { from: at, to: at, line, count: 1 });
    }
  }

  #knownLine(
    { file, header, context }: WarningSource,
    block: LineBlock,
    line: MarkedLine,
    fingerprint: number,
  ): KnownLine {
    let known = this.#known.get(fingerprint);
    if (known !== undefined) return known;
    const text = block.text(line.from, line.to);
    const isJoined = joinedLinesIn(text, context.year) !== undefined;
    const warning = isJoined ? undefined : warningIn(text, () => context.unwrap(text));
    known = { tally: warning && this.#tallyOf(file, warning, header), isJoined };
    if (this.#known.size >= FINGERPRINTS_LIMIT) this.#known.clear();
    this.#known.set(fingerprint, known);
    return known;
  }

  #tallyOf(file: string, line: WarningLine, header?: string): ShapeTally {
    const warning = { ...line, host: line.host ?? header };
    let tally = this.#byShape.get(keyOf(file, warning));
    if (tally !== undefined) return tally;
    if (this.#byShape.size >= SHAPES_LIMIT) this.#forgetRarest();
    tally = { ...warning, file, bursts: [] };
    this.#byShape.set(keyOf(file, warning), tally);
    return tally;
  }

  /**
   * Evicts the rarer half of the shapes. New ones must fit, since trouble tends to come late in a
   * log.
   */
  #forgetRarest(): void {
    const weighed = this.tallies.map((tally) => ({
      tally,
      weight: tally.isFatal ? Number.MAX_VALUE : tally.bursts.reduce((n, b) => n + b.count, 0),
    }));

    const rarest = weighed.toSorted((a, b) => a.weight - b.weight).slice(0, SHAPES_LIMIT / 2);
    for (const { tally } of rarest) {
      this.#byShape.delete(keyOf(tally.file, tally));
      this.#bursts -= tally.bursts.length;
    }

    this.#known.clear();
  }

  #count({ bursts }: ShapeTally, burst: WarningBurst): void {
    if (!this.#join(bursts, burst)) this.#bursts += 1;
    while (this.#bursts > BURSTS_LIMIT) this.#coarsen();
  }

  /** Appends a burst, or merges it into the last one if they are close. Returns true if merged. */
  #join(bursts: WarningBurst[], burst: WarningBurst): boolean {
    const last = bursts.at(-1);
    const { from = 0, to = 0 } = last ?? {};
    const apart = (burst.to ?? from) - from;
    if (last === undefined || Math.abs(apart) >= this.#grainMs) {
      bursts.push(burst);
      return false;
    }

    last.count += burst.count;
    if (last.to !== undefined) last.to = Math.max(to, burst.to ?? to);
    return true;
  }

  #coarsen(): void {
    this.#grainMs *= 2;
    this.#bursts = 0;
    for (const tally of this.tallies) {
      const joined: WarningBurst[] = [];
      for (const burst of tally.bursts) this.#join(joined, burst);
      tally.bursts = joined;
      this.#bursts += joined.length;
    }
  }
}

function keyOf(file: string, { shape, host, program }: WarningLine): string {
  return `${file}\n${stemOf(host)}\n${stemOf(program)}\n${shape}`;
}

const COLON = 58;
const ZERO = 48;
/** The length of a timestamp up to its hour, as in `2026-01-05T10`. */
const HOUR_BYTES = 13;

/** A warning's time. While the hour stays the same, only the minute and second are parsed. */
function timeOf(
  block: LineBlock,
  { from, to }: MarkedLine,
  known: KnownLine,
  source: WarningSource,
): number | undefined {
  const { bytes } = block;
  let colon = from;
  while (colon + 5 < to && !isMinuteAndSecond(bytes, colon)) colon += 1;
  if (colon + 5 >= to) return parsedTime(block.text(from, to), source);

  const inHour = pairAt(bytes, colon + 1) * 60_000 + pairAt(bytes, colon + 4) * 1_000;
  let hour = 0;
  for (let at = Math.max(from, colon - HOUR_BYTES); at < colon; at += 1) {
    hour = (Math.imul(hour, 31) + (bytes[at] as number)) | 0;
  }

  if (known.hour?.hash === hour) return known.hour.at + inHour;
  const at = parsedTime(block.text(from, to), source);

  // Cache the hour only if these digits are the line's time, allowing for zones in 15-minute steps.
  if (at !== undefined && (at - inHour) % (HOUR_MS / 4) === 0) {
    known.hour = { hash: hour, at: at - inHour };
  }

  return at;
}

function isMinuteAndSecond(bytes: Uint8Array, at: number): boolean {
  if (bytes[at] !== COLON || bytes[at + 3] !== COLON) return false;
  return pairAt(bytes, at + 1) < 60 && pairAt(bytes, at + 4) < 60;
}

/** The two-digit number at offset `at`, or Infinity if there is none. */
function pairAt(bytes: Uint8Array, at: number): number {
  const tens = (bytes[at] as number) - ZERO;
  const ones = (bytes[at + 1] as number) - ZERO;
  return tens >= 0 && tens < 10 && ones >= 0 && ones < 10 ? 10 * tens + ones : Infinity;
}

function parsedTime(text: string, { context }: WarningSource): number | undefined {
  const { time } = context.unwrap(text);
  const at = time === undefined ? Number.NaN : context.inUtc(time).at;
  return Number.isFinite(at) ? Math.floor(at / 1_000) * 1_000 : undefined;
}

/** The time of the nearest earlier line that has a timestamp. */
function near(block: LineBlock, { from }: MarkedLine, source: WarningSource): number | undefined {
  const before = block.text(from - NEAR_BYTES, from).split("\n");
  const last = before.findLast((text) => /\d:\d\d:\d\d|"ts":\d/.test(text));
  return last === undefined ? undefined : parsedTime(last, source);
}
