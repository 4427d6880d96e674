/**
 * Leader Completeness: "if a log entry is committed in a given term, then that entry will be
 * present in the logs of the leaders for all higher-numbered terms" (paper, Figure 3).
 *
 * Checked when a leader is elected, against everything committed in older terms; and when a node
 * commits entries, against all leaders of later terms.
 */

import { type LogIndex, type NodeId, lastIndex } from "../raft/index.ts";
import type { CommittedEntry, CheckHistory } from "./history.ts";
import { type CheckedStep, entryAt, hasBecomeLeader, holds, entryText } from "./checked-step.ts";
import { type Violation, nameOf } from "./violation.ts";

export function leaderCompleteness(
  step: CheckedStep,
  history: CheckHistory,
): Violation | undefined {
  return newLeader(step, history) ?? newCommits(step);
}

function newLeader(step: CheckedStep, history: CheckHistory): Violation | undefined {
  if (!hasBecomeLeader(step)) return undefined;
  const { id, term, log } = step.after;
  for (let index = history.lastCommitted; index > log.snapshot.index; index--) {
    const committed = history.committed.get(index);
    if (committed === undefined || committed.inTerm >= term) continue;
    if (!holds(log, index, committed.entry.term)) return violationOf(committed, id, term, index);
  }
  return undefined;
}

function newCommits({ before, after, nodes }: CheckedStep): Violation | undefined {
  const from = (before?.commitIndex ?? 0) + 1;
  const to = Math.min(after.commitIndex, lastIndex(after.log));
  if (from > to) return undefined;
  for (const { node } of nodes) {
    if (node === undefined || node.role !== "leader" || node.term <= after.term) continue;
    for (let index = from; index <= to; index++) {
      const entry = entryAt(after.log, index);
      if (entry === undefined || holds(node.log, index, entry.term)) continue;
      const committed = { entry, inTerm: after.term, node: after.id };
      return violationOf(committed, node.id, node.term, index);
    }
  }
  return undefined;
}

function violationOf(
  { entry, inTerm, node }: CommittedEntry,
  leader: NodeId,
  term: number,
  index: LogIndex,
): Violation {
  const committed = `${entryText(entry)} was committed in term ${inTerm} by ${nameOf(node)}`;
  return {
    invariant: "LeaderCompleteness",
    sentence: `${committed}, but ${nameOf(leader)}, who leads term ${term}, does not have it.`,
    nodes: node === leader ? [leader] : [node, leader],
    index,
  };
}
