/** The paper's three properties of leaders. */
import { type LogIndex, type NodeId, entryAt, firstIndex, lastIndex } from "../raft/index.ts";
import { type CheckedStep, entryText, hasBecomeLeader, holds, sameData } from "./checked-step.ts";
import type { CheckHistory, CommittedEntry } from "./history.ts";
import { type InvariantViolation, nameOf } from "./finding.ts";

/**
 * Election Safety: "at most one leader can be elected in a given term" (paper, Figure 3); and
 * MoreThanOneLeader, its form in etcd's TLA+ specification, which only compares current leaders.
 */
export function electionSafety(
  step: CheckedStep,
  history: CheckHistory,
): InvariantViolation | undefined {
  if (!hasBecomeLeader(step)) return undefined;
  const { id, term } = step.after;
  const first = history.leaders.get(term);
  if (first === undefined) return undefined;
  const sentence =
    first === id
      ? `${nameOf(id)} was elected twice in term ${term}.`
      : `${nameOf(first)} and ${nameOf(id)} were both elected leader of term ${term}.`;
  return { sentence, nodes: first === id ? [id] : [first, id] };
}

export function moreThanOneLeader(step: CheckedStep): InvariantViolation | undefined {
  if (!hasBecomeLeader(step)) return undefined;
  const { id, term } = step.after;
  const other = step.nodes.find(
    ({ node }) =>
      node !== undefined && node.id !== id && node.role === "leader" && node.term === term,
  );
  if (other === undefined) return undefined;
  return {
    sentence: `${nameOf(other.id)} and ${nameOf(id)} lead term ${term} at the same time.`,
    nodes: [other.id, id],
  };
}

/**
 * Leader Append-Only: "a leader never overwrites or deletes entries in its log; it only appends new
 * entries" (paper, Figure 3). Compaction keeps the state, so it deletes nothing in this sense.
 */
export function leaderAppendOnly({ before, after }: CheckedStep): InvariantViolation | undefined {
  if (before === undefined || before.log === after.log) return undefined;
  if (before.role !== "leader" || after.role !== "leader" || before.term !== after.term) {
    return undefined;
  }
  const last = lastIndex(before.log);
  for (let index = firstIndex(after.log); index <= last; index++) {
    const old = entryAt(before.log, index);
    const now = entryAt(after.log, index);
    if (old === now || old === undefined) continue;
    if (now !== undefined && now.term === old.term && sameData(now, old)) continue;
    const done = now === undefined ? "deleted" : "overwrote";
    return {
      sentence: `${nameOf(after.id)} leads term ${after.term} and ${done} ${entryText(old)}.`,
      nodes: [after.id],
      index,
    };
  }
  return undefined;
}

/**
 * Leader Completeness: "if a log entry is committed in a given term, then that entry will be
 * present in the logs of the leaders for all higher-numbered terms" (paper, Figure 3).
 *
 * Checked when a leader is elected, against everything committed in older terms; and when a node
 * commits entries, against all leaders of later terms.
 */
export function leaderCompleteness(
  step: CheckedStep,
  history: CheckHistory,
): InvariantViolation | undefined {
  return newLeader(step, history) ?? newCommits(step);
}

function newLeader(step: CheckedStep, history: CheckHistory): InvariantViolation | undefined {
  if (!hasBecomeLeader(step)) return undefined;
  const { id, term, log } = step.after;
  for (let index = history.lastCommitted; index > log.snapshot.index; index--) {
    const committed = history.committed.get(index);
    if (committed === undefined || committed.inTerm >= term) continue;
    if (!holds(log, index, committed.entry.term)) return findingOf(committed, id, term, index);
  }
  return undefined;
}

function newCommits({ before, after, nodes }: CheckedStep): InvariantViolation | undefined {
  const from = (before?.commitIndex ?? 0) + 1;
  const to = Math.min(after.commitIndex, lastIndex(after.log));
  if (from > to) return undefined;
  for (const { node } of nodes) {
    if (node === undefined || node.role !== "leader" || node.term <= after.term) continue;
    for (let index = from; index <= to; index++) {
      const entry = entryAt(after.log, index);
      if (entry === undefined || holds(node.log, index, entry.term)) continue;
      const committed = { entry, inTerm: after.term, node: after.id };
      return findingOf(committed, node.id, node.term, index);
    }
  }
  return undefined;
}

function findingOf(
  { entry, inTerm, node }: CommittedEntry,
  leader: NodeId,
  term: number,
  index: LogIndex,
): InvariantViolation {
  const committed = `${entryText(entry)} was committed in term ${inTerm} by ${nameOf(node)}`;
  return {
    sentence: `${committed}, but ${nameOf(leader)}, who leads term ${term}, does not have it.`,
    nodes: node === leader ? [leader] : [node, leader],
    index,
  };
}
