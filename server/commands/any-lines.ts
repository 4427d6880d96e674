/** Lines that may turn out to be either a Raft program's output or a log. */
import { START, countOf } from "#viewer/core/base/index.ts";
import { ORIGIN_FRAME } from "#viewer/core/protocol/index.ts";
import type { Past } from "#viewer/core/relay/index.ts";
import { LiveLogs } from "../diagnosis/live/live-logs.ts";
import type { LiveLines } from "../exporter/live-exporter.ts";
import { PrintedLines } from "../classroom/printed/printed-lines.ts";

export class AnyLines implements LiveLines {
  readonly printed: PrintedLines;
  readonly #logs: LiveLogs;
  readonly #stdin: ReturnType<LiveLogs["open"]>;
  #hasToldOrigin = false;

  constructor(unixTime: () => number) {
    this.printed = new PrintedLines(unixTime);
    this.#logs = new LiveLogs(unixTime);
    this.#stdin = this.#logs.open("stdin");
  }

  add(part: string): void {
    this.printed.add(part);
    if (!this.#isPrinted) this.#stdin.add(part);
  }

  get lineCount(): number {
    return this.printed.lineCount;
  }

  news(): Past | undefined {
    const news = this.#found.news();
    if (news === undefined || !this.#isPrinted || this.#hasToldOrigin) return news;
    // Viewers who connected before the first line expect logs, so tell them that this is a program.
    this.#hasToldOrigin = true;
    return { ...news, frames: [{ at: START, wire: ORIGIN_FRAME }, ...news.frames] };
  }

  state(): string {
    return this.#found.state();
  }

  past(): Past {
    return this.#found.past();
  }

  greeting(): string | undefined {
    return this.#found.greeting();
  }

  /** A sentence about what was read, to print when the input ends. */
  summary(): string {
    const { lineCount, messageCount } = this.printed;
    const lines = countOf(lineCount, "line");
    if (this.#isPrinted) return `There were ${messageCount} messages in ${lines}.`;
    const { systems } = this.#logs;
    if (systems.length > 0) return `These were ${lines} of ${systems.join(" and ")} logs.`;
    return `None of the ${lines} mentions Raft.`;
  }

  /**
   * Whether the lines are a Raft program's output. One message proves it, since logs contain none.
   */
  get #isPrinted(): boolean {
    return this.printed.messageCount > 0;
  }

  get #found(): LiveLines {
    return this.#isPrinted ? this.printed : this.#logs;
  }
}
