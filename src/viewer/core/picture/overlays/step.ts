/** A step of slow motion, which the graph draws in place of the running traffic. */
import type { Instant } from "../../base/index.ts";
import type { Cluster, NodeStatus } from "../../cluster/index.ts";
import type { VoteOutcome, VoteTally } from "./votes.ts";

export interface ShownStep {
  /** An `answer` replies to a vote request; a `message` has a text that we don't know. */
  readonly kind: "role" | "requests" | "answer" | "message" | "write" | "gap";
  /** Set if the step follows an entry of the replicated log. */
  readonly write?: { readonly entry: { readonly index: number; readonly term: number } };
  /** The instant that a folded step draws. Of several failed rounds, that is the last one's end. */
  readonly picturedAt?: Instant;
  /** The member whose election timer runs out in this step. */
  readonly timedOut?: string;
  /** Set if that timer is said to be the first: the timers that ran beside it, as far as known. */
  readonly race?: TimerRace;
  /** The labels name no role, because the class has yet to hear of roles. */
  readonly hidesRoles?: boolean;
  /** The members don't shrink to make room for a cut through their ring. */
  readonly keepsSize?: boolean;
  /** When the page received the step's first record. */
  readonly at: Instant;
  /** The members with their roles and terms after this step. */
  readonly cluster: Cluster;
  readonly changes: readonly RoleChange[];
  /** What is sent in this step. */
  readonly messages: readonly StepMessage[];
  /** The requests of an earlier step that these messages answer. */
  readonly requests: readonly StepMessage[];
  /** A tally for each node that is a candidate after this step, and for the winner. */
  readonly tallies: readonly VoteTally[];
}

/** One event of the stream. Nodes are given by uuid. */
export interface StepMessage {
  /** The number of its record in the event log. */
  readonly record: number;
  readonly source: string;
  readonly target: string;
  /** The event's kind. */
  readonly details: string;
  /** Its `details` as the source wrote them, if they say more than the kind. */
  readonly label?: string;
  readonly isReply: boolean;
  /** Present only if the message states it. */
  readonly vote?: VoteOutcome;
  readonly isLost: boolean;
  /** What to write on its arrow, in place of the details or the vote: "stored", "entries 4–6". */
  readonly text?: string;
}

export interface RoleChange {
  readonly node: string;
  readonly status: NodeStatus;
  /** The change in words: "goes down", "candidate, term 2", "follows", "leads term 3". */
  readonly text: string;
}

export interface TimerRace {
  /** The timeout that a full ring stands for. */
  readonly longestMs: number;
  /** The members whose timeouts the stream reveals, with the time that each had left. */
  readonly timers: ReadonlyMap<string, { readonly timeoutMs: number; readonly leftMs: number }>;
}
