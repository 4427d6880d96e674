/** Says of any line of a log who wrote it and when, by the lines about Raft around it. */
import { firstIndexWhere } from "../../../core/base/index.ts";
import {
  type LogHistory,
  type TimedFact,
  clockOffsetAt,
  unwrap,
} from "../../../core/logs/index.ts";
import { type LogLine, instantIn } from "../opened/index.ts";
import type { TimedLine } from "./raft-lines.ts";

export class LineTimes {
  readonly #history: LogHistory;
  /** The facts of each file, in the order of its lines. */
  readonly #facts = new Map<string, TimedFact[]>();

  constructor(history: LogHistory) {
    this.#history = history;
    for (const fact of history.facts) {
      const own = this.#facts.get(fact.file);
      if (own === undefined) this.#facts.set(fact.file, [fact]);
      else own.push(fact);
    }
    for (const own of this.#facts.values()) own.sort((a, b) => a.line - b.line);
  }

  get files(): Iterable<string> {
    return this.#facts.keys();
  }

  /** Undefined where the file says nothing of Raft: nobody knows whose it is. */
  of(file: string, { line, text }: LogLine): TimedLine | undefined {
    const facts = this.#facts.get(file) ?? [];
    const next = firstIndexWhere(0, facts.length, (index) => (facts[index]?.line ?? 0) > line);
    const near = facts[next - 1] ?? facts[0];
    if (near === undefined) return undefined;
    const { time } = unwrap(text, new Date(near.time.at).getUTCFullYear());
    const at = time === undefined ? near.at : time.at - clockOffsetAt(near, this.#history.clocks);
    return { file, line, at: instantIn(this.#history, at), member: near.owner.name };
  }
}
