/** Raft's safety properties, and the check of one step against them. */
import { capital } from "../../../core/base/index.ts";
import {
  type Log,
  type LogIndex,
  type NodeId,
  type RaftMessage,
  type RaftNode,
  type RaftProperty,
  type Term,
  entryAt,
  firstIndex,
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
  sameData,
} from "./checked-step.ts";
import { type CheckHistory, type CommittedEntry, type KnownEntry, entryKey } from "./history.ts";

/**
 * Election Safety: "at most one leader can be elected in a given term" (paper, Figure 3); and
 * MoreThanOneLeader, its form in etcd's TLA+ specification, which only compares current leaders.
 */
function electionSafety(step: CheckedStep, history: CheckHistory): InvariantViolation | undefined {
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

function moreThanOneLeader(step: CheckedStep): InvariantViolation | undefined {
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
 * Leader Append-Only: "a leader never overwrites or deletes entries in its log; it only appends new
 * entries" (paper, Figure 3). Compaction keeps the state, so it deletes nothing in this sense.
 */
function leaderAppendOnly({ before, after }: CheckedStep): InvariantViolation | undefined {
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
function leaderCompleteness(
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
    if (!holds(log, index, committed.entry.term))
      return describeMissingEntry(committed, id, term, index);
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

// The paper's two properties of logs: they match, and all nodes apply the same entries.

/**
 * Log Matching: "if two logs contain an entry with the same index and term, then the logs are
 * identical in all entries up through the given index" (paper, Figure 3).
 *
 * It is enough to check that an index and a term always have the same data and the same
 * predecessor: by induction all earlier entries are equal then. Since one leader created the entry
 * once, this holds over time too, so each entry is checked when it enters a log.
 */
function logMatching(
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
function stateMachineSafety(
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

// The properties of etcd's TLA+ specification that say where committed entries must be.

/**
 * QuorumLog of etcd's TLA+ specification: "all committed entries are contained in the log of at
 * least one server in every quorum"; and CommittedIsDurable, which checks the same for the disks.
 *
 * Quorums are those of the membership in force for the node. A node that lost its disk counts
 * as if it still had everything, because Raft does not promise to survive that.
 */
function inEveryQuorum(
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
  // A log that only grew cannot break a quorum of another node.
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
function moreUpToDateCorrect(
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

// TermsNeverAhead: no message and no disk has a later term than the node itself.
// PromisesAreDurable: persistent state is "updated on stable storage before responding to RPCs"
// (paper, Figure 2), so what a message says about its sender's term, vote and log is on disk.

function termsNeverAhead({ after, disk, output }: CheckedStep): InvariantViolation | undefined {
  const isIn = `is in term ${after.term}, but`;
  if (disk.term > after.term) {
    return blameNode(after.id, `${isIn} its disk is in ${disk.term}`);
  }
  if (output === undefined) return undefined;
  for (const message of output.messages) {
    // A pre-vote carries the term after the sender's, and so does its reply.
    if (message.type === "pre-vote-reply") continue;
    const maxTerm = message.type === "pre-vote" ? after.term + 1 : after.term;
    if (message.term <= maxTerm) continue;
    const sent = `sends a message of term ${message.term}`;
    return blameNode(after.id, `${isIn} ${sent}`);
  }
  return undefined;
}

function promisesAreDurable({ after, disk, output }: CheckedStep): InvariantViolation | undefined {
  if (output === undefined) return undefined;
  for (const message of output.messages) {
    const missing = notOnDisk(message, disk);
    if (missing === undefined) continue;
    return blameNode(after.id, missing);
  }
  return undefined;
}

function blameNode(node: NodeId, what: string): InvariantViolation {
  return { sentence: `${defaultName(node)} ${what}.`, nodes: [node] };
}

function notOnDisk(message: RaftMessage, disk: CheckedStep["disk"]): string | undefined {
  if (message.type === "pre-vote" || message.type === "pre-vote-reply") return undefined;
  if (message.term > disk.term) {
    return `sends a message in term ${message.term}, but its disk still says term ${disk.term}`;
  }
  if (message.term !== disk.term) return undefined;
  if (message.type === "request-vote-reply" && message.granted && disk.vote !== message.to) {
    return `votes for ${defaultName(message.to)} without saving that vote to disk`;
  }
  if (message.type === "request-vote" && disk.vote !== message.from) {
    return "asks for votes without saving its own vote to disk";
  }
  if ("success" in message && message.success) {
    const last = lastIndex(disk);
    if (message.index > last)
      return `acknowledges entry ${message.index} without saving it to disk`;
  }
  return undefined;
}

// Checks one step against the properties. It shares no code with the algorithm's decisions.

type Check = (step: CheckedStep, history: CheckHistory) => InvariantViolation | undefined;

/**
 * The five properties of the paper's Figure 3, those of etcd's TLA+ specification that they do not
 * already imply, and what a message may promise.
 */
const CHECKS = {
  ElectionSafety: electionSafety,
  LeaderAppendOnly: leaderAppendOnly,
  LogMatching: logMatching,
  LeaderCompleteness: leaderCompleteness,
  StateMachineSafety: stateMachineSafety,
  MoreThanOneLeader: moreThanOneLeader,
  QuorumLog: (step) => inEveryQuorum(step, false),
  MoreUpToDateCorrect: moreUpToDateCorrect,
  CommittedIsDurable: (step) => inEveryQuorum(step, true),
  TermsNeverAhead: termsNeverAhead,
  PromisesAreDurable: promisesAreDurable,
} satisfies Readonly<Record<string, Check>>;

export type Invariant = keyof typeof CHECKS;

export const INVARIANTS = Object.keys(CHECKS) as readonly Invariant[];

export interface SimulatedViolation extends InvariantViolation {
  readonly invariant: Invariant | RaftProperty;
  /** When it was noticed, in the clock of the caller. */
  readonly at?: number;
  /** Why Raft does not promise to prevent this. */
  readonly excuse?: string;
}

/** The first of these properties that the step violates, given the history before it. */
export function checkStep(
  step: CheckedStep,
  history: CheckHistory,
  invariants: readonly Invariant[],
): SimulatedViolation | undefined {
  for (const invariant of invariants) {
    const finding = CHECKS[invariant](step, history);
    if (finding !== undefined) return { invariant, ...finding };
  }
  return undefined;
}
