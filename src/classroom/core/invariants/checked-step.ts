/** The input of a check, which is one node's step, and the violation that it may find. */
import { listOf } from "#viewer/core/base/index.ts";
import {
  type Disk,
  type Log,
  type LogEntry,
  type LogIndex,
  type NodeId,
  type RaftNode,
  type StepOutput,
  type Term,
  termAt,
} from "../raft/index.ts";

/** The state of one node: its memory while it runs, and its disk. */
export interface CheckedNode {
  readonly id: NodeId;
  /** The node's memory. Undefined while the node is not running. */
  readonly node: RaftNode | undefined;
  readonly disk: Disk;
  /** The node once lost its disk, so it may have forgotten votes and acknowledged entries. */
  readonly hasLostDisk: boolean;
}

/** One complete step: its write is on disk, and its messages have not left yet. */
export interface CheckedStep {
  /** The node before the step. Undefined when the node starts. */
  readonly before: RaftNode | undefined;
  readonly after: RaftNode;
  readonly disk: Disk;
  /** The step's output. Undefined when the node starts. */
  readonly output: StepOutput | undefined;
  /** The state of all nodes after the step. */
  readonly nodes: readonly CheckedNode[];
}

/** Whether the log has that entry. Entries covered by the snapshot count. */
export function holds(log: Log, index: LogIndex, term: Term): boolean {
  return index < log.snapshot.index || termAt(log, index) === term;
}

export function hasBecomeLeader({ before, after }: CheckedStep): boolean {
  if (after.role !== "leader") return false;
  return before === undefined || before.role !== "leader" || before.term !== after.term;
}

export function sameData(one: LogEntry, other: LogEntry): boolean {
  if (one === other || one.data === other.data) return true;
  if (one.data.type === "normal" && other.data.type === "normal") {
    return one.data.value === other.data.value;
  }
  return JSON.stringify(one.data) === JSON.stringify(other.data);
}

/** An entry as text: index, term and content. */
export function entryText({ index, term, data }: LogEntry): string {
  const what = data.type === "normal" ? JSON.stringify(data.value) : data.type;
  return `entry ${index} of term ${term} (${what})`;
}

/** What a check has found: where a property was violated, and a sentence that explains it. */
export interface InvariantViolation {
  /** Explains to a student what was violated, and how. */
  readonly sentence: string;
  readonly nodes: readonly NodeId[];
  /** The log entry involved. */
  readonly index?: LogIndex;
}

export function defaultName(node: NodeId): string {
  return `node-${node}`;
}

/** "node-1, node-3 and node-5"; "nobody" for an empty list. */
export function namesOf(nodes: readonly NodeId[], name = defaultName): string {
  return nodes.length === 0 ? "nobody" : listOf(nodes.map((node) => name(node)));
}
