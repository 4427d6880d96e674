/** An explanation of something that happened in a simulated cluster. */

import type { NodeId } from "#classroom/core/raft/index.ts";
import type { WorldFact } from "#classroom/core/simulation/index.ts";

export type SteppedFact = Extract<WorldFact, { type: "stepped" }>;

export type NameOfNode = (node: NodeId) => string;

/** The subject of an explanation. */
type ExplainedKind =
  | "election-started"
  | "election-won"
  | "election-lost"
  | "stepped-down"
  | "vote-refused"
  | "committed"
  | "append-refused"
  | "snapshot-sent"
  | "snapshot-installed"
  | "membership-changed";

export interface Explanation {
  readonly kind: ExplainedKind;
  /** The node that it is about. */
  readonly node: NodeId;
  readonly text: string;
}
