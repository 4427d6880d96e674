/** The five safety properties of the Raft paper's Figure 3. */
import { capital } from "#viewer/core/base/index.ts";
import {
  type LogIndex,
  type NodeId,
  type Term,
  entryAt,
  firstIndex,
  lastIndex,
  termAt,
} from "../raft/index.ts";
import {
  type CheckedStep,
  type InvariantViolation,
  entryText,
  hasBecomeLeader,
  holds,
  defaultName,
  sameData,
} from "./checked-step.ts";
import { type CheckHistory, type CommittedEntry, type KnownEntry, entryKey } from "./history.ts";

/** Election Safety: "at most one leader can be elected in a given term" (paper, Figure 3). */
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
      ? `${defaultName(id)} was elected twice in term ${term}.`
      : `${defaultName(first)} and ${defaultName(id)} were both elected leader of term ${term}.`;
  return { sentence, nodes: first === id ? [id] : [first, id] };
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
      sentence: `${defaultName(after.id)} leads term ${after.term} and ${done} ${entryText(old)}.`,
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
    if (!holds(log, index, committed.entry.term)) {
      return describeMissingEntry(committed, id, term, index);
    }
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
      return describeMissingEntry(committed, node.id, node.term, index);
    }
  }

  return undefined;
}

function describeMissingEntry(
  { entry, inTerm, node }: CommittedEntry,
  leader: NodeId,
  term: number,
  index: LogIndex,
): InvariantViolation {
  const committed = `${entryText(entry)} was committed in term ${inTerm} by ${defaultName(node)}`;
  return {
    sentence: `${capital(committed)}, but ${defaultName(leader)}, who leads term ${term}, does not have it.`,
    nodes: node === leader ? [leader] : [node, leader],
    index,
  };
}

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
  const first = `${defaultName(known.node)} had ${entryText(entry)}`;
  return {
    sentence: `${first} ${behind(entry.index, previousTerm)}, but ${defaultName(node)} ${how}.`,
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
  const name = defaultName(after.id);
  if (after.commitIndex > lastIndex(after.log)) {
    const text = `${name} treats entry ${after.commitIndex} as committed`;
    const sentence = `${text}, but its log ends at ${lastIndex(after.log)}.`;
    return { sentence, nodes: [after.id], index: after.commitIndex };
  }

  if (before === undefined || output === undefined) return undefined;
  if (after.commitIndex < before.commitIndex) {
    const sentence =
      `${name} treated ${before.commitIndex} entries as committed, ` +
      `and now takes back all after ${after.commitIndex}.`;
    return { sentence, nodes: [after.id], index: before.commitIndex };
  }

  const { restore, committed } = output;
  const restored = restore && history.committed.get(restore.index);
  if (restore !== undefined && restored !== undefined && restored.entry.term !== restore.term) {
    const { index, term } = restore;
    const sentence =
      `${name} restores a snapshot that ends with entry ${index} of term ${term}, ` +
      `but ${defaultName(restored.node)} treated ${entryText(restored.entry)} as committed.`;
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
        `${defaultName(first.node)} treated ${entryText(first.entry)} as committed, ` +
        `but ${name} applies ${entryText(entry)}.`;
      const nodes = first.node === after.id ? [after.id] : [first.node, after.id];
      return { sentence, nodes, index: entry.index };
    }

    expected++;
  }

  return undefined;
}
