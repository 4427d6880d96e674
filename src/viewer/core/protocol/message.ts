/**
 * The messages of the Export API, version 0.1, after decoding. There are three: `state` lists the
 * nodes, `nodechange` changes one of them, and `event` says that one node sent something to
 * another. docs/reference/export-api.md specifies them.
 *
 * An exporter may leave out the fields marked *optional*; Raftglass never fills them in.
 */
import type { JsonObject } from "../base/index.ts";
import type { ClientRequest } from "./client-request.ts";
import type { Explanation } from "./explanation.ts";
import type { Origin } from "./origin.ts";
import type { Problem } from "./problem.ts";
import type { RaftFacts } from "./raft-facts.ts";

export type Message = StateMessage | NodeChangeMessage | EventMessage;

/** Lists all members of the cluster. A node that is missing from the list has left. */
export interface StateMessage extends Diagnosed {
  readonly type: "state";
  readonly nodes: readonly NodeReport[];
  /** *Optional*: there may be other members, which the sender does not know. */
  readonly partial?: true;
  /** *Optional*: the system that the data comes from. */
  readonly origin?: Origin;
}

export type NodeChangeAction = "add" | "update" | "delete";

/** Says that one node has joined, changed or left. */
export interface NodeChangeMessage extends Diagnosed {
  readonly type: "nodechange";
  readonly action: NodeChangeAction;
  readonly node: NodeReport;
}

export type DeliveryOutcome = "delivered" | "dropped" | "refused";

/** Says that a Raft message, such as a heartbeat, travelled from `source` to `target`. */
export interface EventMessage extends Stamped {
  readonly type: "event";
  /** Uuid of the sender. May be unknown. If it is empty, the event is listed but not drawn. */
  readonly source: string;
  /** Uuid of the receiver; may be unknown, empty, or the sender itself. */
  readonly target: string;
  /** The kind of message: the exporter's `details` without their values, such as `mkdir`. */
  readonly details: string;
  /** The `details` as they were sent, if they say more than the kind: `mkdir /a`, or any JSON. */
  readonly sentDetails?: unknown;
  /** *Optional*: identifies one message of the cluster. */
  readonly id?: string;
  /** *Optional*: time in flight in milliseconds. */
  readonly latencyMs?: number;
  /** *Optional*: absent means delivered. */
  readonly outcome?: DeliveryOutcome;
  /** *Optional*: the message's own fields, for inspection. */
  readonly payload?: Readonly<Record<string, unknown>>;
}

/**
 * One node as an exporter describes it. An absent field keeps its previous value.
 *
 * To show a new field in the inspector, add it here. The compiler then asks for its row in
 * `NODE_FIELD_TYPES`, its line in `copyNode`, and its label in `inspector.text.ts`.
 */
export interface NodeReport {
  /** Identifies the node. Any text of 1 to 1,024 characters; `__proto__` is legal. */
  readonly uuid: string;
  /** The name to display. May be empty, may be a megabyte long. */
  readonly commonName?: string;
  /** The node's address, displayed as it is: ports above 65535 are legal here. */
  readonly addr?: string;
  /** Roles and flags joined by `|`, read by `parseNodeState`. */
  readonly state?: string;
  /** *Optional*: facts that the node itself reports. */
  readonly raft?: RaftFacts;
  /** *Optional*: its election timer at the time of this message. */
  readonly electionTimer?: ElectionTimerReport;
  /** *Optional*: the newest requests that clients have made of it. A `state` must repeat them. */
  readonly requests?: readonly ClientRequest[];
}

/** A node's election timer, which the graph draws as a ring around the node. */
export interface ElectionTimerReport {
  /** The election timeout that the node has chosen at random. */
  readonly timeoutMs: number;
  /** The time until the timer fires, from 0 to `timeoutMs`. */
  readonly leftMs: number;
}

/** The fields that every message may have. */
interface Stamped {
  /** *Optional*: when it happened, Unix time in milliseconds by the sender's clock. */
  readonly ts?: number;
  /** *Optional*: +1 for each message on one stream, which reveals gaps. */
  readonly seq?: number;
}

/** What a `state` and a `nodechange` have in common, such as the source's own diagnosis. */
interface Diagnosed extends Stamped {
  /** *Optional*: what happened and why, read by `readExplanation`. */
  readonly explanations?: readonly (JsonObject | Explanation)[];
  /** *Optional*: what is wrong, read by `readProblem`. */
  readonly problems?: readonly (JsonObject | Problem)[];
}
