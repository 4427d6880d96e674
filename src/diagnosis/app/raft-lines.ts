/** Gives log lines their corrected times and writers, and lists the lines that are about Raft. */
import { type Instant, firstIndexWhere, memoizeWeak } from "#viewer/core/base/index.ts";
import {
  type LinePlace,
  type LogHistory,
  type TimedFact,
  clockOffsetAt,
  unwrap,
} from "#diagnosis/core/logs/index.ts";
import type { ShownFact } from "#workbench/app/store/session-logs.ts";
import { instantIn } from "./log-times.ts";
import type { LogLine } from "./opened-logs.ts";

/** A line with its corrected time, and the name of the member that wrote it. */
export interface TimedLine extends LinePlace {
  readonly at: Instant;
  readonly member: string;
}

export const raftLinesOf = memoizeWeak((history: LogHistory): readonly TimedLine[] => {
  // One line may hold several facts, but is listed only once.
  const lines = new Map<string, TimedLine>();
  for (const { file, line, at, owner } of history.facts) {
    const key = `${line} ${file}`;
    if (lines.has(key)) continue;
    lines.set(key, { file, line, at: instantIn(history, at), member: owner.name });
  }

  for (const { file, line, at, by: member } of history.signs) {
    const key = `${line} ${file}`;
    if (!lines.has(key)) lines.set(key, { file, line, at: instantIn(history, at), member });
  }

  return [...lines.values()].toSorted((a, b) => a.at - b.at);
});

/** Finds the writer and time of any log line from the lines about Raft around it. */
export class LineTimes {
  readonly #history: LogHistory;
  /** The facts of each file, in the order of its lines. */
  readonly #facts = new Map<string, TimedFact[]>();

  constructor(history: LogHistory) {
    this.#history = history;
    for (const fact of history.facts) {
      const own = this.#facts.get(fact.file);
      if (own === undefined) {
        this.#facts.set(fact.file, [fact]);
      } else {
        own.push(fact);
      }
    }

    for (const own of this.#facts.values()) own.sort((a, b) => a.line - b.line);
  }

  get files(): Iterable<string> {
    return this.#facts.keys();
  }

  /** The line's time and writer. Undefined if its file has no line about Raft to tell them from. */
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

/** The tolerance for comparing times, since the timeline's instants are exact to a microsecond. */
const EXACT_MS = 0.002;

/** The line behind a message or a change of role. If none matches, the last line up to its time. */
export function lineOf(history: LogHistory, shown: ShownFact): TimedLine | undefined {
  const lines = raftLinesOf(history);
  const named = (name: string): string | undefined =>
    history.members.find(({ names }) => names.includes(name))?.name;

  const then = history.facts.filter(
    ({ at, fact }) =>
      fact.type !== "mentions" && Math.abs(instantIn(history, at) - shown.at) <= EXACT_MS,
  );

  const place = then.find(({ fact, owner }) => {
    const other = fact.other !== undefined ? named(fact.other) : undefined;
    if (shown.target === undefined) {
      return fact.type === "role" && (shown.node ?? owner.name) === owner.name;
    }
    const isSent = fact.type === "requested" || fact.type === "voted";
    const [source, target] = isSent ? [owner.name, other] : [other, owner.name];
    return source === shown.node && target === shown.target;
  });

  return (
    lines.find(({ file, line }) => file === place?.file && line === place.line) ??
    lines.findLast(({ at }) => at <= shown.at + EXACT_MS)
  );
}
