/**
 * State Machine Safety: "if a server has applied a log entry at a given index to its state machine,
 * no other server will ever apply a different log entry for the same index" (paper, Figure 3).
 * Entries must be applied in order and without gaps; a snapshot stands for the entries before it.
 */

import { type LogIndex, type NodeId, lastIndex } from "../raft/index.ts";
import type { CheckHistory } from "./history.ts";
import { type CheckedStep, sameData, entryText } from "./checked-step.ts";
import { type Violation, nameOf } from "./violation.ts";

export function stateMachineSafety(
  step: CheckedStep,
  history: CheckHistory,
): Violation | undefined {
  const { before, after, output } = step;
  const name = nameOf(after.id);
  if (after.commitIndex > lastIndex(after.log)) {
    const text = `${name} takes entry ${after.commitIndex} for committed`;
    const sentence = `${text}, but its log ends at ${lastIndex(after.log)}.`;
    return violationOf([after.id], after.commitIndex, sentence);
  }
  if (before === undefined || output === undefined) return undefined;
  if (after.commitIndex < before.commitIndex) {
    const sentence =
      `${name} took ${before.commitIndex} entries for committed, ` +
      `and now takes back all after ${after.commitIndex}.`;
    return violationOf([after.id], before.commitIndex, sentence);
  }
  const { restore, committed } = output;
  const restored = restore && history.committed.get(restore.index);
  if (restore !== undefined && restored !== undefined && restored.entry.term !== restore.term) {
    const { index, term } = restore;
    const sentence =
      `${name} restores a snapshot that ends with entry ${index} of term ${term}, ` +
      `but ${nameOf(restored.node)} took ${entryText(restored.entry)} for committed.`;
    return violationOf([restored.node, after.id], index, sentence);
  }
  let expected = (restore?.index ?? before.applied) + 1;
  for (const entry of committed) {
    if (entry.index !== expected) {
      const sentence = `${name} applies ${entryText(entry)} where entry ${expected} is due.`;
      return violationOf([after.id], entry.index, sentence);
    }
    const first = history.committed.get(entry.index);
    if (first !== undefined && (first.entry.term !== entry.term || !sameData(first.entry, entry))) {
      const sentence =
        `${nameOf(first.node)} took ${entryText(first.entry)} for committed, ` +
        `but ${name} applies ${entryText(entry)}.`;
      const nodes = first.node === after.id ? [after.id] : [first.node, after.id];
      return violationOf(nodes, entry.index, sentence);
    }
    expected++;
  }
  return undefined;
}

function violationOf(nodes: readonly NodeId[], index: LogIndex, sentence: string): Violation {
  return { invariant: "StateMachineSafety", sentence, nodes, index };
}
