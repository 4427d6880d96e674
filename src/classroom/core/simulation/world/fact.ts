/** Everything that can happen in a world. Facts go to a listener and are not stored. */

import type { ClientRequest } from "#viewer/core/protocol/index.ts";
import type {
  Disk,
  LogEntry,
  StepInput,
  NodeId,
  StepOutput,
  RaftNode,
  Snapshot,
} from "../../raft/index.ts";
import type { Action } from "../inputs/action.ts";
import type { HostStatus } from "./host.ts";
import type { LossReason, NetworkPacket } from "./network.ts";
import type { Operation } from "./operation.ts";
import type { Microseconds } from "../inputs/time.ts";
import type { World } from "./world.ts";

/** Why a process starts, stops or freezes. */
export type StatusCause =
  | "crash"
  | "restart"
  | "pause"
  | "resume"
  | "wipe"
  | "join"
  | "removal"
  | "failure";

export type WorldFact = { readonly at: Microseconds } & (
  | {
      /** The node has processed an input. Nothing has been sent or written yet. */
      readonly type: "stepped";
      readonly host: NodeId;
      readonly before: RaftNode;
      readonly input: StepInput;
      readonly output: StepOutput;
    }
  | { readonly type: "wrote"; readonly host: NodeId; readonly disk: Disk }
  /** The message is in flight. If it is lost at once, a `lost` fact follows directly. */
  | { readonly type: "sent"; readonly packet: NetworkPacket }
  | { readonly type: "arrived"; readonly packet: NetworkPacket }
  | { readonly type: "lost"; readonly packet: NetworkPacket; readonly reason: LossReason }
  /** The state machine has applied the entries. */
  | { readonly type: "applied"; readonly host: NodeId; readonly entries: readonly LogEntry[] }
  | { readonly type: "restored"; readonly host: NodeId; readonly snapshot: Snapshot }
  /** A host has started, stopped, paused or resumed. It already has its new status. */
  | {
      readonly type: "status";
      readonly host: NodeId;
      readonly status: HostStatus;
      readonly cause: StatusCause;
      /** If the cause is "failure": the message of the error that the algorithm threw. */
      readonly sentence?: string;
    }
  | { readonly type: "called"; readonly operation: Operation }
  | { readonly type: "returned"; readonly operation: Operation }
  /** No answer came, but the operation may still have happened. */
  | { readonly type: "given-up"; readonly operation: Operation }
  /** A user's request is new, or has changed. This only sums up other facts. */
  | {
      readonly type: "request";
      readonly node: NodeId;
      readonly request: ClientRequest;
      readonly before?: ClientRequest;
    }
  /** An action was performed, or rejected with a reason. */
  | { readonly type: "acted"; readonly action: Action; readonly refusal?: string }
);

/** Receives each fact. The world is a mutable draft: read it at once, and don't keep its lists. */
export type FactListener = (fact: WorldFact, world: World) => void;
