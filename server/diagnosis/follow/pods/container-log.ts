/** Reads a container's log across requests and restarts, each line once. */
import { ProgramError } from "../child-program.ts";
import type { FollowedLog } from "../follower.ts";
import { type LogRequest, type PodContainer, type PodQuery, logLines } from "./kubectl.ts";

/**
 * How far each request goes back into lines already read. Requests begin at whole seconds, and
 * lines of stdout and stderr may be slightly out of order.
 */
const OVERLAP_MS = 1_000;
/** How often to try reading the previous run's log before going on with the current one. */
const PREVIOUS_ATTEMPTS = 3;

export class ContainerLog {
  readonly #query: PodQuery;
  readonly #output: FollowedLog;
  readonly #say: (sentence: string) => void;
  /** The lines that the next request will repeat, grouped by their timestamp's second. */
  readonly #recent = new Map<number, string[]>();
  #since = -Infinity;
  #node: string | undefined;
  #restartsRead = 0;

  constructor(query: PodQuery, output: FollowedLog, say: (sentence: string) => void) {
    this.#query = query;
    this.#output = output;
    this.#say = say;
  }

  /** Adds the lines that are new. Throws a `ProgramError`. */
  async read(
    container: PodContainer,
    mode: "current" | "follow",
    stop: AbortSignal,
  ): Promise<void> {
    if (container.node !== this.#node) {
      // A different node has different logs and a different clock.
      this.#node = container.node;
      this.#since = -Infinity;
      this.#restartsRead = 0;
      this.#recent.clear();
    }

    let isNew = this.#newLineTest();
    let hasBegun = false;
    const beginning: (readonly string[])[] = [];
    for await (const lines of this.#request(container, mode, stop)) {
      let fresh = lines.filter(isNew);
      if (!hasBegun) beginning.push(lines);

      if (!hasBegun && fresh.length > 0) {
        // The container may have restarted without its status showing it, so read the previous run
        // first.
        hasBegun = true;
        await this.#readPrevious(container, stop);
        isNew = this.#newLineTest();
        fresh = beginning.flat().filter(isNew);
      }

      this.#add(fresh);
    }

    if (!hasBegun && container.restarts !== this.#restartsRead) {
      await this.#readPrevious(container, stop);
    }
  }

  async #readPrevious(
    container: PodContainer,
    stop: AbortSignal,
    attempts = PREVIOUS_ATTEMPTS,
  ): Promise<void> {
    const isNew = this.#newLineTest();
    try {
      for await (const lines of this.#request(container, "previous", stop)) {
        this.#add(lines.filter(isNew));
      }
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      if (attempts > 1) return this.#readPrevious(container, stop, attempts - 1);
      // Check that the node is reachable. If it isn't, this throws, and the previous log is tried
      // later.
      for await (const lines of this.#request(container, "current", stop)) {
        if (lines.length > 0) break;
      }
      this.#say(`Can't read the previous log of ${container.pod}: ${error.message}.`);
    }

    this.#restartsRead = container.restarts;
  }

  #request(
    container: PodContainer,
    mode: LogRequest["mode"],
    stop: AbortSignal,
  ): AsyncIterable<readonly string[]> {
    const since = this.#since > 0 ? new Date(this.#since).toISOString() : undefined;
    return logLines(this.#query, container, { mode, since }, stop);
  }

  /**
   * Returns a test, for one request, of whether a line is new. It counts equal lines, because a
   * program may really log the same line twice.
   */
  #newLineTest(): (line: string) => boolean {
    const since = this.#since;
    const repeats = new Map<string, number>();
    for (const line of [...this.#recent.values()].flat()) {
      repeats.set(line, (repeats.get(line) ?? 0) + 1);
    }

    return (line) => {
      const count = repeats.get(line) ?? 0;
      if (count > 0) repeats.set(line, count - 1);
      return count === 0 && secondOf(line) >= since;
    };
  }

  #add(lines: readonly string[]): void {
    for (const line of lines) {
      const second = secondOf(line);
      const same = this.#recent.get(second) ?? [];
      same.push(line);
      this.#recent.set(second, same);
      this.#since = Math.max(this.#since, second - OVERLAP_MS);
    }
    for (const second of this.#recent.keys()) if (second < this.#since) this.#recent.delete(second);
    if (lines.length > 0) this.#output.add(lines.join(""));
  }
}

function secondOf(line: string): number {
  return Date.parse(line.slice(0, line.search(/\s/)).replace(/\.\d+/, ""));
}
