/**
 * A message with what Raftglass has inferred about it. `StreamState.interpret` adds these fields, the
 * journal stores them, and `StreamState.apply` and the reducer read them. They are never on the wire:
 * `decode` doesn't read them, and `encode` doesn't write them.
 */
import type { Instant } from "../base/index.ts";
import type { EventMessage, NodeChangeMessage, StateMessage } from "../protocol/index.ts";

/** Any `Message` is one too, about which nothing was inferred. */
export type InterpretedMessage = StateMessage | InterpretedChange | EventMessage;

export interface InterpretedChange extends NodeChangeMessage {
  /** No exporter sent this change: all of it was inferred. */
  readonly isInferred?: true;
  /** For how long the node had been silent when the change was noticed. */
  readonly quietMs?: number;
  /** Until when a lost leader's regular calls went on: up to the last one if they had stopped, else now. */
  readonly lastCallAt?: Instant;
  /** The leader was taken for silent at this instant, but only its calls had ended. */
  readonly ledUntil?: Instant;
  /** The reply after which the node stopped leading. */
  readonly deposedBy?: HigherTerm | undefined;
  /** The stream is this node's view. `false` takes that back. */
  readonly view?: View | false;
  /** Only another member says that this node no longer leads. */
  readonly hearsay?: Hearsay;
  /** Only a list speaks of this former leader. `false` says that it has sent a message since. */
  readonly isUnheard?: boolean;
  /** The node may have had this role for some time. */
  readonly isLate?: true;
}

/** Describes the reply in which a member told its leader of a higher term. */
export interface HigherTerm {
  readonly uuid: string;
  readonly term: number;
  readonly at: Instant;
}

/** Says that the cluster is known through daemons' own views. */
export interface View {
  /** True for the view of this node alone, and false where several views are merged. */
  readonly isOwn: boolean;
  /** How many voters a leader hears, counting itself. Absent if its stream shows no answers. */
  readonly heard?: number;
  /** Messages have been regular for long enough that a silence of the stream means something. */
  readonly isSteady?: true;
}

/** Whether a leader's messages had stopped, or still arrived, when a member gave up on it. */
export type Hearsay = "silent" | "heard" | "unknown";
