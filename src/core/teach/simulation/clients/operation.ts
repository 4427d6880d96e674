/** The operations of clients and their results: the history that linearizability is checked on. */

import type { NodeId } from "../../raft/index.ts";
import type { Microseconds } from "../world/time.ts";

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
  /** Absent without an answer: the operation may have happened, or may still happen. */
  readonly returned?: Microseconds;
  /** The value that was read. Absent for writes, and for keys without a value. */
  readonly result?: string;
}

export interface Client {
  readonly id: number;
  readonly randomState: number;
  /** When it sends its next request or retry. */
  readonly dueAt: Microseconds;
  /** The sequence number of its newest operation. */
  readonly sequence: number;
  /** The operation that it waits for. */
  readonly pending?: Operation;
  /** How many times it has sent that operation. */
  readonly attempts: number;
  /** The viewer's clients have a single operation without retries, and are removed after it. */
  readonly isOneOff: boolean;
}
