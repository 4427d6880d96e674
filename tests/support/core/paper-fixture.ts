/** One server, S1 of five, and the paper's RPCs to it. A log is a list of terms. */
import type { AppendEntries } from "#classroom/core/raft/messages.ts";
import {
  type Disk,
  type LogEntry,
  type RaftMessage,
  type RaftNode,
  type StepOutput,
  emptyDisk,
  membershipOf,
  optionsFor,
  restartNode,
  step,
} from "#classroom/core/raft/index.ts";

export const FIVE = membershipOf([1, 2, 3, 4, 5]);

function entriesAfter(index: number, terms: readonly number[]): readonly LogEntry[] {
  return terms.map((term, place) => ({ index: index + place + 1, term, data: { type: "no-op" } }));
}

export function diskIn(term: number, log: readonly number[] = []): Disk {
  return { ...emptyDisk(FIVE), term, entries: entriesAfter(0, log) };
}

export function startedFrom(disk: Disk): RaftNode {
  return restartNode(optionsFor(1), disk).node;
}

export function followerIn(term: number, log: readonly number[] = []): RaftNode {
  return startedFrom(diskIn(term, log));
}

export function candidateIn(term: number, log: readonly number[] = []): RaftNode {
  return step(followerIn(term - 1, log), { type: "campaign" }).node;
}

/** Its log has one more entry than `log`: the no-op of its term. */
export function leaderIn(term: number, log: readonly number[] = []): RaftNode {
  return receive(candidateIn(term, log), vote(term, 2), vote(term, 3)).node;
}

/** The output for the last of the messages. */
export function receive(node: RaftNode, message: RaftMessage, ...more: RaftMessage[]): StepOutput {
  const output = step(node, { type: "message", message });
  const [next, ...rest] = more;
  return next === undefined ? output : receive(output.node, next, ...rest);
}

export function wait(node: RaftNode, count: number): StepOutput {
  return step(node, { type: "tick", count });
}

export function termsIn({ log }: RaftNode): readonly number[] {
  return log.entries.map(({ term }) => term);
}

type Position = readonly [index: number, term: number];

export function append(
  term: number,
  [prevLogIndex, prevLogTerm]: Position,
  terms: readonly number[] = [],
  leaderCommit = 0,
): AppendEntries {
  const fields = { prevLogIndex, prevLogTerm, entries: entriesAfter(prevLogIndex, terms) };
  return { type: "append-entries", from: 2, to: 1, term, ...fields, leaderCommit };
}

export function heartbeat(term: number, previous: Position, leaderCommit = 0): RaftMessage {
  return { ...append(term, previous, [], leaderCommit), type: "heartbeat" };
}

export function stored(term: number, from: number, index: number) {
  const type = "append-entries-reply";
  return { type, from, to: 1, term, success: true, index, lastLogIndex: 0 } as const;
}

export function requestVote(term: number, [index, last]: Position, from = 2): RaftMessage {
  const log = { lastLogIndex: index, lastLogTerm: last };
  return { type: "request-vote", from, to: 1, term, ...log, transfer: false };
}

export function vote(term: number, from: number, granted = true): RaftMessage {
  return { type: "request-vote-reply", from, to: 1, term, granted };
}

export function install(term: number, [index, last]: Position, membership = FIVE): RaftMessage {
  const snapshot = { index, term: last, membership, data: `state ${index}` };
  return { type: "install-snapshot", from: 2, to: 1, term, snapshot };
}
