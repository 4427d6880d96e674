/**
 * MoreUpToDateCorrect of etcd's TLA+ specification: a candidate whose log is at least as up-to-date
 * as a voter's has every entry that the voter considers committed.
 *
 * As published this does not always hold. Of five nodes, one can hold an uncommitted entry of term
 * 2, while another learns from the leader of term 3 that its entries of term 1 are committed,
 * before it gets any entry of term 3. The first log is more up-to-date and lacks them. We check the
 * statement for entries that were committed in a term that the voter's log has reached, where it
 * does hold.
 */

import { type RaftNode, lastIndex, lastTerm } from "../raft/index.ts";
import type { CheckHistory } from "./history.ts";
import { type CheckedStep, holds, entryText } from "./checked-step.ts";
import { type Violation, nameOf } from "./violation.ts";

export function moreUpToDateCorrect(
  step: CheckedStep,
  history: CheckHistory,
): Violation | undefined {
  const { before, after, nodes } = step;
  if (before?.log === after.log && before.commitIndex === after.commitIndex) return undefined;
  for (const { id, node, disk, hasLostDisk } of nodes) {
    if (id === after.id || hasLostDisk) continue;
    const other = node ?? { id, log: disk, commitIndex: disk.commitIndex };
    const violation =
      candidateAndVoter(after, other, history) ?? candidateAndVoter(other, after, history);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

type LogOwner = Pick<RaftNode, "id" | "log" | "commitIndex">;

function candidateAndVoter(
  candidate: LogOwner,
  voter: LogOwner,
  history: CheckHistory,
): Violation | undefined {
  const reached = lastTerm(voter.log);
  const own = lastTerm(candidate.log);
  if (own < reached || (own === reached && lastIndex(candidate.log) < lastIndex(voter.log))) {
    return undefined;
  }
  let index = Math.min(voter.commitIndex, lastIndex(voter.log), history.lastCommitted);
  let committed = history.committed.get(index);
  while (committed !== undefined && committed.inTerm > reached) {
    committed = history.committed.get(--index);
  }
  if (committed === undefined || index <= candidate.log.snapshot.index) return undefined;
  if (holds(candidate.log, index, committed.entry.term)) return undefined;
  return {
    invariant: "MoreUpToDateCorrect",
    sentence:
      `${nameOf(candidate.id)}'s log counts as up-to-date for ${nameOf(voter.id)}, ` +
      `but lacks ${entryText(committed.entry)}, which ${nameOf(voter.id)} takes for committed.`,
    nodes: [candidate.id, voter.id],
    index,
  };
}
