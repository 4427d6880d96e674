/** Finds when a log begins and when each of its writers last wrote, counting every line. */
import { JUMP_MS, isNewestFirst } from "./clocks/clock-watch.ts";
import type { FileTimes } from "./file-times.ts";
import type { UnwrappedLine } from "./unwrap.ts";

/** The first or last line may have no timestamp, as in a stack trace, but a nearby one has. */
const EDGE_LETTERS = 32_000;

export interface LastLine extends Pick<UnwrappedLine, "host" | "program"> {
  readonly at: number;
}

export class LogEdges {
  /** The last whole lines, as many as fit. */
  tail = "";
  begin: number | undefined;
  readonly #times: FileTimes;
  readonly #lastLines = new Map<string, LastLine>();
  #head = "";
  #isHeadRead = false;
  #isNewestFirst = false;
  /** How many characters have arrived since the last `read`. */
  #unread = 0;

  constructor(times: FileTimes) {
    this.#times = times;
  }

  add(lines: string): void {
    if (this.#head.length < EDGE_LETTERS) this.#head += copyOf(lines.slice(0, EDGE_LETTERS));
    const all = lines.length < EDGE_LETTERS ? this.tail + lines : lines;
    const end = all.slice(-EDGE_LETTERS);
    this.tail = copyOf(end.length < all.length ? end.slice(end.indexOf("\n") + 1) : end);
    this.#unread += lines.length;
  }

  /** Lines are parsed only on demand: for a file, once at its end. */
  get lastLines(): Iterable<LastLine> {
    if (this.#unread > 0) this.#read();
    return this.#lastLines.values();
  }

  #read(): void {
    const head = this.#isHeadRead ? [] : this.#times.timedLines(this.#head, "first");
    const tail = this.#times.timedLines(this.tail.slice(-this.#unread), "last");
    this.#unread = 0;
    if (head.length > 0) {
      this.#isHeadRead = true;
      this.#isNewestFirst = isNewestFirst(head.map(({ at }) => at));
      this.begin = (this.#isNewestFirst ? tail.at(-1) : head[0])?.at;
    }
    for (const line of this.#isNewestFirst && head.length > 0 ? head.toReversed() : tail) {
      const key = `${line.host}\n${line.program}`;
      const stepBack = (this.#lastLines.get(key)?.at ?? 0) - line.at;
      // The clock may have jumped back, so the last line counts rather than the latest time.
      if (stepBack < 0 || stepBack > JUMP_MS) this.#lastLines.set(key, line);
    }
  }
}

/** JavaScript engines keep a long string in memory for as long as any slice of it is alive. */
export function copyOf(part: string): string {
  return ` ${part}`.slice(1);
}
