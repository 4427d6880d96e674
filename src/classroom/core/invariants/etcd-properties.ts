/** The safety properties that etcd's TLA+ specification adds to those of the paper. */
import {
  type Log,
  type NodeId,
  type RaftNode,
  entryAt,
  lastIndex,
  lastTerm,
  termAt,
} from "../raft/index.ts";
import {
  type CheckedNode,
  type CheckedStep,
  type InvariantViolation,
  entryText,
  hasBecomeLeader,
  holds,
  defaultName,
  namesOf,
} from "./checked-step.ts";
import type { CheckHistory } from "./history.ts";

/** MoreThanOneLeader is a form of Election Safety that only compares current leaders. */
export function moreThanOneLeader(step: CheckedStep): InvariantViolation | undefined {
  if (!hasBecomeLeader(step)) return undefined;
  const { id, term } = step.after;

  const other = step.nodes.find(
    ({ node }) =>
      node !== undefined && node.id !== id && node.role === "leader" && node.term === term,
  );
  if (other === undefined) return undefined;

  return {
    sentence: `${defaultName(other.id)} and ${defaultName(id)} lead term ${term} at the same time.`,
    nodes: [other.id, id],
  };
}

/**
 * QuorumLog of etcd's TLA+ specification: "all committed entries are contained in the log of at
 * least one server in every quorum"; and CommittedIsDurable, which checks the same for the disks.
 *
 * Quorums are those of the membership in force for the node. A node that lost its disk counts
 * as if it still had everything, because Raft does not promise to survive that.
 */
export function inEveryQuorum(
  { before, after, nodes }: CheckedStep,
  onDisk: boolean,
): InvariantViolation | undefined {
  const isChanged =
    before === undefined ||
    after.commitIndex !== before.commitIndex ||
    after.membership !== before.membership;
  if (isChanged) {
    const finding = committedOf(after, nodes, onDisk);
    if (finding !== undefined) return finding;
  }

  // Check the other nodes' commits only if this log may have lost entries.
  if (before !== undefined && !hasLost(before.log, after.log)) return undefined;
  for (const { node } of nodes) {
    if (node === undefined || node.id === after.id) continue;
    const finding = committedOf(node, nodes, onDisk);
    if (finding !== undefined) return finding;
  }

  return undefined;
}

function hasLost(before: Log, after: Log): boolean {
  if (before === after || before.entries === after.entries) return false;
  const last = before.entries.at(-1);
  return last !== undefined && !holds(after, last.index, last.term);
}

function committedOf(
  node: RaftNode,
  nodes: readonly CheckedNode[],
  onDisk: boolean,
): InvariantViolation | undefined {
  const index = Math.min(node.commitIndex, lastIndex(node.log));
  const term = termAt(node.log, index);
  if (index === 0 || term === undefined) return undefined;

  const { voters, outgoing } = node.membership;
  // The log that a node would continue with is in memory, or on disk while it is not running.
  const read = ({ node, disk }: CheckedNode): Log => (!onDisk && node?.log) || disk;

  const missing = (list: readonly NodeId[]): readonly NodeId[] =>
    list.filter((voter) => {
      const checked = nodes.find(({ id }) => id === voter);
      return !checked || !(checked.hasLostDisk || holds(read(checked), index, term));
    });

  const without = missing(voters);
  if (2 * without.length <= voters.length) return undefined;

  const withoutToo = missing(outgoing);
  if (outgoing.length > 0 && 2 * withoutToo.length <= outgoing.length) return undefined;

  const entry = entryAt(node.log, index);
  const what = entry === undefined ? `entry ${index} of term ${term}` : entryText(entry);
  const where = onDisk ? "do not have it on disk" : "do not have it";
  const lacking = [...new Set([...without, ...withoutToo])].toSorted((a, b) => a - b);

  return {
    sentence:
      `${defaultName(node.id)} treats ${what} as committed, ` +
      `but ${namesOf(lacking)} ${lacking.length === 1 ? where.replace("do ", "does ") : where}: ` +
      `a majority without it.`,
    nodes: [node.id, ...lacking.filter((id) => id !== node.id)],
    index,
  };
}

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
export function moreUpToDateCorrect(
  step: CheckedStep,
  history: CheckHistory,
): InvariantViolation | undefined {
  const { before, after, nodes } = step;
  if (before?.log === after.log && before.commitIndex === after.commitIndex) return undefined;

  for (const { id, node, disk, hasLostDisk } of nodes) {
    if (id === after.id || hasLostDisk) continue;
    const other = node ?? { id, log: disk, commitIndex: disk.commitIndex };
    const finding =
      candidateAndVoter(after, other, history) ?? candidateAndVoter(other, after, history);
    if (finding !== undefined) return finding;
  }

  return undefined;
}

type LogOwner = Pick<RaftNode, "id" | "log" | "commitIndex">;

function candidateAndVoter(
  candidate: LogOwner,
  voter: LogOwner,
  history: CheckHistory,
): InvariantViolation | undefined {
  const reached = lastTerm(voter.log);
  const own = lastTerm(candidate.log);
  if (own < reached || (own === reached && lastIndex(candidate.log) < lastIndex(voter.log))) {
    return undefined;
  }

  let index = Math.min(voter.commitIndex, lastIndex(voter.log), history.lastCommitted);
  let committed = history.committed.get(index);
  while (committed !== undefined && committed.inTerm > reached) {
    index -= 1;
    committed = history.committed.get(index);
  }

  if (committed === undefined || index <= candidate.log.snapshot.index) return undefined;
  if (holds(candidate.log, index, committed.entry.term)) return undefined;

  return {
    sentence:
      `${defaultName(candidate.id)}'s log counts as up-to-date for ${defaultName(voter.id)}, ` +
      `but lacks ${entryText(committed.entry)}, which ${defaultName(voter.id)} treats as committed.`,
    nodes: [candidate.id, voter.id],
    index,
  };
}
