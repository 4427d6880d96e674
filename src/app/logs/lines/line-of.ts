/** Finds the log line that says what the page shows: a message, or a change of a node. */
import type { LogHistory } from "../../../core/logs/index.ts";
import type { Instant } from "../../../core/base/index.ts";
import { instantIn } from "../opened/index.ts";
import { type TimedLine, raftLinesOf } from "./raft-lines.ts";

export interface ShownFact {
  readonly at: Instant;
  /** Who sent the message, or changed. */
  readonly node?: string | undefined;
  readonly target?: string | undefined;
}

/** Instants of the timeline are exact to a microsecond. */
const EXACT_MS = 0.002;

/** What follows from several lines has the last one before it. */
export function lineOf(history: LogHistory, shown: ShownFact): TimedLine | undefined {
  const lines = raftLinesOf(history);
  const named = (name: string): string | undefined =>
    history.members.find(({ names }) => names.includes(name))?.name;
  const then = history.facts.filter(
    ({ at }) => Math.abs(instantIn(history, at) - shown.at) <= EXACT_MS,
  );
  const place = then.find(({ fact, owner }) => {
    const other = "other" in fact ? named(fact.other ?? "") : undefined;
    if (shown.target === undefined)
      return fact.type === "role" && (shown.node ?? owner.name) === owner.name;
    const isSent = fact.type === "requested" || fact.type === "voted";
    const [source, target] = isSent ? [owner.name, other] : [other, owner.name];
    return source === shown.node && target === shown.target;
  });
  return (
    lines.find(({ file, line }) => file === place?.file && line === place.line) ??
    lines.findLast(({ at }) => at <= shown.at + EXACT_MS)
  );
}
