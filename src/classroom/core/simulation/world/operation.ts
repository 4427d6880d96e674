/** The operations of clients and their results: the history that linearizability is checked on. */
import type { LogEntry, NodeId } from "../../raft/index.ts";
import type { Microseconds } from "../inputs/time.ts";

export interface Operation {
  readonly client: number;
  /** Counts the client's operations from 1. Retries keep the number. */
  readonly sequence: number;
  readonly kind: "write" | "read";
  readonly key: string;
  /** The value to write; "" for a read. */
  readonly value: string;
  /** The node that was asked last. */
  readonly node: NodeId;
  readonly called: Microseconds;
  /** When the answer came. Without an answer, the operation may or may not have taken effect. */
  readonly returned?: Microseconds;
  /** The value that was read. Absent for writes, and for keys without a value. */
  readonly result?: string;
}

export interface Client {
  readonly id: number;
  readonly randomState: number;
  /** When the client sends its next request or retry. */
  readonly dueAt: Microseconds;
  /** The sequence number of the client's newest operation. */
  readonly sequence: number;
  /** The operation that is waiting for an answer. */
  readonly pending?: Operation;
  /** How many times the client has sent the pending operation. */
  readonly attempts: number;
  /** The client makes a single request for the user, without retries, and is then removed. */
  readonly isOneOff: boolean;
  /** The client's read bypasses Raft, so it is not checked for linearizability. */
  readonly readsLocally?: boolean;
}

/** Identifies one attempt of a read. A late answer to an earlier attempt could be stale. */
export function readContext({ id, sequence, attempts }: Client): string {
  return `${id}.${sequence}.${attempts}`;
}

/**
 * A client's write as the readable text of a log entry: `4.17 x=blue` is command 17 of client 4,
 * and sets x to blue.
 */
export type Command = Pick<Operation, "client" | "sequence" | "key" | "value">;

export function commandText({ client, sequence, key, value }: Command): string {
  return `${client}.${sequence} ${key}=${value}`;
}

/** Parses the output of `commandText`. Returns undefined for any other text. */
export function parseCommand(text: string): Command | undefined {
  const dot = text.indexOf(".");
  const space = text.indexOf(" ");
  const equals = text.indexOf("=");
  if (dot < 1 || space < dot || equals < space) return undefined;
  const client = Number(text.slice(0, dot));
  const sequence = Number(text.slice(dot + 1, space));
  if (!Number.isSafeInteger(client) || !Number.isSafeInteger(sequence)) return undefined;
  return { client, sequence, key: text.slice(space + 1, equals), value: text.slice(equals + 1) };
}

export function commandIn({ data }: LogEntry): Command | undefined {
  return data.type === "normal" ? parseCommand(data.value) : undefined;
}
