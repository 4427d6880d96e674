/** Finds when a log begins and when each of its writers last wrote, counting every line. */
import { joinBytes } from "#viewer/core/base/index.ts";
import { type TimeJump, isNewestFirst } from "./clock-watch.ts";
import type { FileContext, LinesAround } from "./file-context.ts";
import { type LastLine, LatestLines, keyOf } from "./forms/latest-lines.ts";
import type { TimeSteps } from "./forms/line-order.ts";
import { type LineBlock, DECODER } from "./search/line-block.ts";
import { LINE_END, type MarkedLine } from "./search/word-search.ts";
import type { UnwrappedLine } from "./unwrapped-line.ts";
import { JUMP_MS } from "./times.ts";

/**
 * How many bytes are kept from each end of a log. The first or last line may have no timestamp, as
 * in a stack trace, but a nearby one has.
 */
const EDGE_BYTES = 32_000;

/**
 * Matches a line with a time of day or a Unix time in any format. Indented lines don't match,
 * because they continue the previous line.
 */
const SOME_TIME = new RegExp(
  String.raw`^(?=\S).{0,80}?(?:\d:\d\d:\d\d|(?<![\d.:])` +
    String.raw`(?:[0-2]?\d(?:[:h][0-5]\d|([.-])[0-5]\d\1[0-5]\d)(?!\d|\.\d+:)|` +
    String.raw`\d{6,8}[T _-]?[0-2]\d{5}|\b1\d{9}(?:\d{3})*\b))`,
);

export class LogEdges {
  begin: number | undefined;
  /** Whether the first lines go back in time. Set by `lastLines`. */
  isNewestFirst = false;
  /** The jumps back in time among the last lines, including small ones that sampling misses. */
  jumps: readonly TimeJump[] = [];
  readonly #context: FileContext;
  readonly #lastLines = new Map<string, LastLine>();
  readonly #joined = new Map<string, LastLine>();
  readonly #latest: LatestLines;
  #head: Uint8Array = new Uint8Array();
  #tail: Uint8Array = new Uint8Array();
  #isHeadRead = false;
  /** How many bytes have arrived since the last `read`. */
  #unread = 0;
  #lastNumber = 0;

  constructor(context: FileContext) {
    this.#context = context;
    this.#latest = new LatestLines(context);
  }

  /** Gives access to the text around a line. Call it before the line's block is added. */
  around(block: LineBlock, { from, to }: MarkedLine): LinesAround {
    return {
      earlier: (length) =>
        from > 0 ? block.text(from - length, from) : DECODER.decode(this.#tail),
      later: (length) => block.text(to, to + length),
    };
  }

  /** Notes the time of a line that shares a record with others. Sampling sees only the first. */
  addJoined({ host, program, time }: UnwrappedLine): void {
    if (time === undefined) return;
    const line = { host, program, at: time.at };
    if (line.at > (this.#joined.get(keyOf(line))?.at ?? 0)) this.#joined.set(keyOf(line), line);
  }

  /** Adds the next lines of the log. `last` is the line number of the last of them. */
  add(lines: Uint8Array, last: number, { hosts }: TimeSteps): void {
    this.#lastNumber = last;
    if (this.#head.length < EDGE_BYTES) {
      this.#head = joinBytes([this.#head, lines.subarray(0, EDGE_BYTES)]);
    }
    const all = lines.length < EDGE_BYTES ? joinBytes([this.#tail, lines]) : lines;
    const isCut = all.length > EDGE_BYTES;
    this.#tail = all.slice(isCut ? all.indexOf(LINE_END, -EDGE_BYTES) + 1 : 0);
    this.#unread += lines.length;
    this.#latest.add(lines, hosts);
  }

  /** The last line of each writer. Lines are parsed only when this is called. */
  lastLines({ isUnordered }: TimeSteps): Iterable<LastLine> {
    if (this.#unread > 0) this.#read();
    const all = new Map(isUnordered || this.#latest.hasSeveralHosts ? this.#latest.lines : []);
    for (const [key, line] of this.#lastLines) {
      if (!isUnordered || line.at > (all.get(key)?.at ?? -Infinity)) all.set(key, line);
    }
    for (const [key, line] of this.#joined) {
      if (line.at > (all.get(key)?.at ?? 0)) all.set(key, line);
    }
    return all.values();
  }

  /** True if the log ends with lines whose timestamps are in an unknown format. */
  get endsUndated(): boolean {
    const lines = DECODER.decode(this.#tail).split("\n");
    const last = lines.findLastIndex((text) => this.#context.sample(text).time !== undefined);
    const isUndated = (text: string): boolean => SOME_TIME.test(this.#context.sample(text).message);
    return lines.slice(last + 1).some(isUndated);
  }

  /**
   * Discards the parsed first and last lines, so that they are parsed again with a new time zone.
   */
  forget(): void {
    this.#lastLines.clear();
    this.#isHeadRead = false;
    this.#unread = this.#tail.length;
  }

  #read(): void {
    const head = this.#isHeadRead
      ? []
      : this.#context.timedLines(DECODER.decode(this.#head), "first");

    const tail = this.#context.timedLines(
      DECODER.decode(this.#tail.subarray(-this.#unread)),
      "last",
    );

    this.#unread = 0;
    if (head.length > 0) {
      this.#isHeadRead = true;
      this.isNewestFirst = isNewestFirst(head, ({ at }) => at);
      this.begin = (this.isNewestFirst ? tail.at(-1) : head[0])?.at;
    }

    const jumps: TimeJump[] = [];
    for (const line of this.isNewestFirst && head.length > 0 ? head.toReversed() : tail) {
      const key = keyOf(line);
      const from = this.#lastLines.get(key)?.at ?? 0;
      const byMs = from - line.at;
      // The clock may have jumped back, so the last line counts rather than the latest time.
      if (byMs <= 0 || byMs > JUMP_MS) this.#lastLines.set(key, line);
      if (byMs > JUMP_MS + (line.time?.precisionMs ?? 0) && !this.isNewestFirst) {
        jumps.push({ host: line.host, line: this.#lastNumber + 2 - line.fromEnd, byMs, from });
      }
    }

    this.jumps = jumps;
  }
}
