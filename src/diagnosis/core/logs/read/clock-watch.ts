/** Notices where a log's timestamps go back. It samples lines, since most are not about Raft. */
import type { FileContext } from "./file-context.ts";
import type { LineBlock } from "./search/line-block.ts";
import { SAMPLE_BYTES, lineBefore, nextSample } from "./search/samples.ts";
import { LINE_END } from "./search/word-search.ts";
import type { UnwrappedLine } from "./unwrapped-line.ts";
import { JUMP_MS } from "./times.ts";

/**
 * The first `until` bytes are sampled more closely, because small logs have fewer lines a second.
 */
const SMALL = { sampleBytes: 8_192, until: 4_000_000 } as const;
/** A log with more jumps than this is sorted newest first, or mixes many clocks. */
const JUMPS_LIMIT = 100;

export interface TimeJump {
  /** The machine or container, where lines name it. */
  readonly host: string | undefined;
  /** The number of the first line after the jump. Negative if the file was read from its end. */
  readonly line: number;
  readonly byMs: number;
  /** The time before the jump, as written. */
  readonly from: number;
}

export function isAfterJump(line: number, jump: TimeJump): boolean {
  return Math.sign(jump.line) * line >= jump.line;
}

export class ClockWatch {
  jumps: TimeJump[] = [];
  /** The latest time seen on each clock, keyed by `clockOf`. */
  readonly #latest = new Map<string, number>();
  #isOver = false;
  #bytes = 0;
  #last: number | undefined;
  readonly #context: FileContext;

  constructor(context: FileContext) {
    this.#context = context;
  }

  /** Samples a block of lines for jumps. `first` is the number of the block's first line. */
  add(block: LineBlock, first: number): void {
    const { bytes } = block;
    const step = this.#bytes < SMALL.until ? SMALL.sampleBytes : SAMPLE_BYTES;
    this.#bytes += bytes.length;
    let line: UnwrappedLine | undefined;
    let end = 0;
    for (let from = 0; from < bytes.length && !this.#isOver; from = end) {
      // Take the same samples as `LatestLines`, starting with the first line, to share their
      // parsing.
      end = nextSample(bytes, from, from && step, line);
      const start = lineBefore(bytes, end);

      // Also compare the last line with the one before it: no later sample would show a jump there.
      const isLast = end === bytes.length && start > from;
      const before = isLast
        ? this.#read(block.text(lineBefore(bytes, start), start - 1))
        : undefined;
      line = this.#read(block.text(start, end - 1));
      const { time } = line;
      const latest = this.#latest.get(clockOf(line)) ?? -Infinity;
      const near = before && clockOf(before) === clockOf(line) ? before.time?.at : undefined;
      if (time !== undefined && Math.max(latest, near ?? latest) - time.at > JUMP_MS) {
        this.#find(block.text(from, end), first + lineEndsIn(bytes.subarray(0, from)));
      } else if (time !== undefined) {
        this.#latest.set(clockOf(line), Math.max(latest, time.at));
      }
    }
  }

  #read(text: string): UnwrappedLine {
    const line = this.#context.unwrapNear(text, this.#last, this.#context.sample(text));
    this.#last = line.time?.at ?? this.#last;
    return line;
  }

  #find(lines: string, first: number): void {
    for (const [index, text] of lines.split("\n").entries()) {
      const line = this.#read(text);
      const { host, time } = line;
      if (time === undefined) continue;
      const byMs = (this.#latest.get(clockOf(line)) ?? -Infinity) - time.at;
      const isJump = byMs > JUMP_MS + time.precisionMs;
      if (isJump) this.jumps.push({ host, line: first + index, byMs, from: time.at + byMs });
      if (isJump || byMs < 0) this.#latest.set(clockOf(line), time.at);
    }

    if (this.jumps.length <= JUMPS_LIMIT) return;
    this.jumps = [];
    this.#isOver = true;
  }
}

/**
 * Identifies the clock behind a line's time. A host has two, because a journal may have local time
 * on some lines and UTC on others.
 */
function clockOf({ host, time }: UnwrappedLine): string {
  return `${host} ${time?.hasZone}`;
}

function lineEndsIn(bytes: Uint8Array): number {
  let count = 0;
  for (let at = bytes.indexOf(LINE_END); at >= 0; at = bytes.indexOf(LINE_END, at + 1)) count += 1;
  return count;
}

/** Whether the times mostly go backwards. Some log stores export the newest line first. */
export function isNewestFirst<Item>(
  items: readonly Item[],
  timeOf: (item: Item) => number,
): boolean {
  let stepsBack = 0;
  let last = Number.NaN;
  items.forEach((item) => {
    const time = timeOf(item);
    stepsBack += time < last ? 1 : time > last ? -1 : 0;
    last = time;
  });
  return stepsBack > 0;
}
