/**
 * Log Matching: "if two logs contain an entry with the same index and term, then the logs are
 * identical in all entries up through the given index" (paper, Figure 3).
 *
 * It is enough to check that an index and a term always have the same data and the same
 * predecessor: by induction all earlier entries are equal then. Since one leader created the entry
 * once, this holds over time too, so each entry is checked when it enters a log.
 */

import { type Term, termAt } from "../raft/index.ts";
import { type CheckHistory, type KnownEntry, entryKey } from "./history.ts";
import { type CheckedStep, entryAt, sameData, entryText } from "./checked-step.ts";
import { type Violation, nameOf } from "./violation.ts";

export function logMatching(
  { before, after }: CheckedStep,
  history: CheckHistory,
): Violation | undefined {
  if (before !== undefined && before.log === after.log) return undefined;
  let previousTerm = after.log.snapshot.term;
  for (const entry of after.log.entries) {
    const isOld =
      before !== undefined &&
      entryAt(before.log, entry.index) === entry &&
      termAt(before.log, entry.index - 1) === previousTerm;
    if (!isOld) {
      const known = history.entries.get(entryKey(entry.index, entry.term));
      if (known !== undefined) {
        if (!sameData(known.entry, entry)) {
          return violationOf(known, after.id, `has ${entryText(entry)}`);
        }
        if (known.previousTerm !== previousTerm) {
          return violationOf(known, after.id, `has it ${behind(entry.index, previousTerm)}`);
        }
      }
    }
    previousTerm = entry.term;
  }
  return undefined;
}

function violationOf(known: KnownEntry, node: number, how: string): Violation {
  const { entry, previousTerm } = known;
  const first = `${nameOf(known.node)} has ${entryText(entry)}`;
  return {
    invariant: "LogMatching",
    sentence: `${first} ${behind(entry.index, previousTerm)}, but ${nameOf(node)} ${how}.`,
    nodes: known.node === node ? [node] : [known.node, node],
    index: entry.index,
  };
}

function behind(index: number, term: Term): string {
  return index === 1 ? "at the very start" : `behind an entry ${index - 1} of term ${term}`;
}
