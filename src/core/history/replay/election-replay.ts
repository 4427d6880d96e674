/** An election as a list of steps in causal order. Graph, sequence, list and card all read it. */
import type { Instant } from "../../base/index.ts";
import type { Cluster, NodeStatus } from "../../stream/cluster/index.ts";
import type { ElectionSpan } from "./election-spans.ts";

export type Vote = "granted" | "refused";

/** One event of the stream. Nodes are given by uuid. */
export interface StepMessage {
  /** The number of its record in the event log. */
  readonly record: number;
  readonly source: string;
  readonly target: string;
  /** The event's `details`, as the source wrote them. */
  readonly details: string;
  readonly isReply: boolean;
  /** Present only if the message states it. */
  readonly vote?: Vote;
  readonly isLost: boolean;
}

export interface RoleChange {
  readonly node: string;
  readonly status: NodeStatus;
  /** "goes down", "candidate, term 2", "follows", "leads term 3". */
  readonly text: string;
}

/** The votes that one candidate has been seen to get. */
export interface VoteTally {
  readonly candidate: string;
  readonly term?: number | undefined;
  /** One for each voter: first those that answered, in order, then those without a `vote`. */
  readonly ballots: readonly { readonly voter: string; readonly vote?: Vote }[];
  readonly granted: number;
  /** "2 of 3 votes", or "1 vote seen" for a stream without terms. */
  readonly text: string;
  /** "2/3", to stand inside the node; absent for a stream without terms. */
  readonly fraction?: string;
}

export interface ElectionStep {
  /** An `answer` replies to a vote request; a `message` has a text that we don't know. */
  readonly kind: "role" | "requests" | "answer" | "message";
  /** When the page received the step's first record. */
  readonly at: Instant;
  /** Milliseconds since the first step. Clocks differ, so this can fall from step to step. */
  readonly offset: number;
  /** Of a single answer: milliseconds since its request. */
  readonly waited?: number;
  /** The members with their roles and terms after this step. */
  readonly cluster: Cluster;
  readonly changes: readonly RoleChange[];
  /** What is sent in this step. */
  readonly messages: readonly StepMessage[];
  /** The requests of an earlier step that these messages answer. */
  readonly requests: readonly StepMessage[];
  /** One for each node that is a candidate after this step, and for the winner. */
  readonly tallies: readonly VoteTally[];
  /** For a list: "host-2 refuses". */
  readonly label: string;
  /** "host-2 refuses host-3." */
  readonly headline: string;
  /** "It has already voted for itself in term 2."; empty if the stream shows nothing more. */
  readonly explanation: string;
}

/** The steps of one term, from the step `first` up to the next section. */
export interface ReplaySection {
  readonly first: number;
  /** "Term 2" */
  readonly title: string;
  /** "nobody won" */
  readonly outcome: string;
  /** Why it ended so, in a sentence or two; empty if the stream doesn't show it. */
  readonly reason: string;
}

export interface ElectionReplay {
  readonly span: ElectionSpan;
  /** "How host-2 was elected" */
  readonly title: string;
  readonly sections: readonly ReplaySection[];
  /** "3 vote requests, 1 granted, 2 refused" */
  readonly votes: string;
  /** What the steps leave out, and what is peculiar to this system. */
  readonly notes: readonly string[];
  /** The election is over, and no more of its reports are expected. */
  readonly isComplete: boolean;
  /** Never empty. */
  readonly steps: readonly ElectionStep[];
  /** The source has no clock of its own, so times are those of arrival. */
  readonly isTimedAsReceived: boolean;
}

/** "+4.345 s" */
export function formatOffset(offset: number): string {
  return `${offset < 0 ? "−" : "+"}${(Math.abs(offset) / 1000).toFixed(3)} s`;
}
