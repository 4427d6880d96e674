/** A host: the process that runs a node, with its disk, clock and state machine. */
import {
  type Disk,
  type DiskWrite,
  type Log,
  type NodeId,
  type RaftNode,
  type ReadAnswer,
  type StepInput,
  type StepOutput,
  ticksUntilDue,
} from "../../raft/index.ts";
import type { ClusterPace } from "../inputs/setup.ts";
import { PER_THOUSAND } from "./random-generator.ts";
import type { StateMachine } from "./state-machine.ts";
import { type Microseconds, NEVER } from "../inputs/time.ts";

/** A paused process keeps its memory and does nothing. A removed one never returns. */
export type HostStatus = "running" | "paused" | "stopped" | "removed";

/** Hosts are immutable: `advance` and `worldAfter` copy a host before they change it. */
export interface Host {
  readonly id: NodeId;
  readonly name: string;
  readonly status: HostStatus;
  /** The node in memory; for a stopped host, its last state. */
  readonly raft: RaftNode;
  readonly disk: Disk;
  readonly machine: StateMachine;
  /** The write that the process waits for. It does nothing else meanwhile. */
  readonly pendingWrite: PendingWrite | undefined;
  /** Inputs waiting for the process, oldest first; at most INBOX_CAPACITY. */
  readonly inbox: readonly StepInput[];
  /** Reads that wait for the state machine to reach their index. */
  readonly reads: readonly ReadAnswer[];
  /** Clock speed, in thousandths of real speed. */
  readonly clockSpeed: number;
  /** How long one tick of the host's clock takes in the world's time. */
  readonly tickLength: Microseconds;
  /** When the last tick that the node has processed was due. */
  readonly tickedAt: Microseconds;
  /** When the process acts by itself next: at a timeout, or at the end of a write. */
  readonly dueAt: Microseconds;
  /** Whether the host is a member, according to the entries that it has applied. */
  readonly isMember: boolean;
  /** How many times the process was started, including the first time. */
  readonly starts: number;
  /** The host has lost its disk at least once, which Raft does not promise to survive. */
  readonly wiped: boolean;
}

/** A step that waits for the disk, with everything that has to follow it. */
interface PendingWrite extends Omit<StepOutput, "node" | "write" | "refusal"> {
  readonly write: DiskWrite;
  /** From this time on, the write survives a crash. */
  readonly onDiskAt: Microseconds;
  /** When the process learns that the write is done, and sends its messages. */
  readonly doneAt: Microseconds;
}

/** The most inputs that can wait for a process. More are dropped, as by a full socket buffer. */
export const INBOX_CAPACITY = 500;

/** Whether the host has a process, either running or paused. */
export function isAlive(host: Host | undefined): boolean {
  return host?.status === "running" || host?.status === "paused";
}

/** A crashed server has lost its memory, so its log is what its disk holds. */
export function heldLog({ status, disk, raft }: Host): Log {
  return status === "stopped" ? disk : raft.log;
}

/** What the host's state machine holds, such as "x = 7". Undefined if it is down or holds nothing. */
export function storedTextOf(host: Host): string | undefined {
  const { values } = host.machine;
  if (!isAlive(host) || values.length === 0) return undefined;
  return values.map(({ key, value }) => `${key} = ${value}`).join(", ");
}

/** How long a tick takes in the world's time. A `clockSpeed` of 1,000 is normal. */
export function tickLengthAt(pace: ClusterPace, clockSpeed: number): Microseconds {
  return Math.max(1, Math.floor((pace.tick * PER_THOUSAND) / clockSpeed));
}

/** When the node's next timer runs out; `NEVER` if it has no running timer. */
export function timeoutOf({ raft, tickedAt, tickLength }: Host): Microseconds {
  const ticks = ticksUntilDue(raft);
  return Number.isSafeInteger(ticks) ? tickedAt + ticks * tickLength : NEVER;
}
