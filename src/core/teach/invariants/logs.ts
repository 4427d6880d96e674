/** The paper's two properties of logs: they match, and all nodes apply the same entries. */
import { type Term, entryAt, lastIndex, termAt } from "../raft/index.ts";
import { type CheckedStep, entryText, sameData } from "./checked-step.ts";
import { type CheckHistory, type KnownEntry, entryKey } from "./history.ts";
import { type InvariantViolation, nameOf } from "./finding.ts";

/**
 * Log Matching: "if two logs contain an entry with the same index and term, then the logs are
 * identical in all entries up through the given index" (paper, Figure 3).
 *
 * It is enough to check that an index and a term always have the same data and the same
 * predecessor: by induction all earlier entries are equal then. Since one leader created the entry
 * once, this holds over time too, so each entry is checked when it enters a log.
 */
export function logMatching(
  { before, after }: CheckedStep,
  history: CheckHistory,
): InvariantViolation | undefined {
  if (before !== undefined && before.log === after.log) return undefined;
  let previousTerm = after.log.snapshot.term;
  for (const entry of after.log.entries) {
    const isOld =
      before !== undefined &&
      entryAt(before.log, entry.index) === entry &&
      termAt(before.log, entry.index - 1) === previousTerm;
    const known = isOld ? undefined : history.entries.get(entryKey(entry.index, entry.term));
    if (known !== undefined && !sameData(known.entry, entry)) {
      return mismatchOf(known, after.id, `has ${entryText(entry)}`);
    }
    if (known !== undefined && known.previousTerm !== previousTerm) {
      return mismatchOf(known, after.id, `has it ${behind(entry.index, previousTerm)}`);
    }
    previousTerm = entry.term;
  }
  return undefined;
}

function mismatchOf(known: KnownEntry, node: number, how: string): InvariantViolation {
  const { entry, previousTerm } = known;
  const first = `${nameOf(known.node)} has ${entryText(entry)}`;
  return {
    sentence: `${first} ${behind(entry.index, previousTerm)}, but ${nameOf(node)} ${how}.`,
    nodes: known.node === node ? [node] : [known.node, node],
    index: entry.index,
  };
}

function behind(index: number, term: Term): string {
  return index === 1 ? "at the very start" : `behind an entry ${index - 1} of term ${term}`;
}

/**
 * State Machine Safety: "if a server has applied a log entry at a given index to its state machine,
 * no other server will ever apply a different log entry for the same index" (paper, Figure 3).
 * Entries must be applied in order and without gaps; a snapshot stands for the entries before it.
 */
export function stateMachineSafety(
  step: CheckedStep,
  history: CheckHistory,
): InvariantViolation | undefined {
  const { before, after, output } = step;
  const name = nameOf(after.id);
  if (after.commitIndex > lastIndex(after.log)) {
    const text = `${name} takes entry ${after.commitIndex} for committed`;
    const sentence = `${text}, but its log ends at ${lastIndex(after.log)}.`;
    return { sentence, nodes: [after.id], index: after.commitIndex };
  }
  if (before === undefined || output === undefined) return undefined;
  if (after.commitIndex < before.commitIndex) {
    const sentence =
      `${name} took ${before.commitIndex} entries for committed, ` +
      `and now takes back all after ${after.commitIndex}.`;
    return { sentence, nodes: [after.id], index: before.commitIndex };
  }
  const { restore, committed } = output;
  const restored = restore && history.committed.get(restore.index);
  if (restore !== undefined && restored !== undefined && restored.entry.term !== restore.term) {
    const { index, term } = restore;
    const sentence =
      `${name} restores a snapshot that ends with entry ${index} of term ${term}, ` +
      `but ${nameOf(restored.node)} took ${entryText(restored.entry)} for committed.`;
    return { sentence, nodes: [restored.node, after.id], index };
  }
  let expected = (restore?.index ?? before.applied) + 1;
  for (const entry of committed) {
    if (entry.index !== expected) {
      const sentence = `${name} applies ${entryText(entry)} where entry ${expected} is due.`;
      return { sentence, nodes: [after.id], index: entry.index };
    }
    const first = history.committed.get(entry.index);
    if (first !== undefined && (first.entry.term !== entry.term || !sameData(first.entry, entry))) {
      const sentence =
        `${nameOf(first.node)} took ${entryText(first.entry)} for committed, ` +
        `but ${name} applies ${entryText(entry)}.`;
      const nodes = first.node === after.id ? [after.id] : [first.node, after.id];
      return { sentence, nodes, index: entry.index };
    }
    expected++;
  }
  return undefined;
}
