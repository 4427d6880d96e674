/** A violated property: which one, where, and a sentence that explains it. */

import { listOf } from "../../base/index.ts";
import type { LogIndex, NodeId, RaftProperty } from "../raft/index.ts";

/**
 * The five properties of the paper's Figure 3, those of etcd's TLA+ specification that they do not
 * already imply, and what a message may promise.
 */
export const INVARIANTS = [
  "ElectionSafety",
  "LeaderAppendOnly",
  "LogMatching",
  "LeaderCompleteness",
  "StateMachineSafety",
  "MoreThanOneLeader",
  "QuorumLog",
  "MoreUpToDateCorrect",
  "CommittedIsDurable",
  "TermsNeverAhead",
  "PromisesAreDurable",
] as const;

export type Invariant = (typeof INVARIANTS)[number];

export interface Violation {
  readonly invariant: Invariant | RaftProperty;
  /** Explains to a student what was violated, and how. */
  readonly sentence: string;
  readonly nodes: readonly NodeId[];
  /** The log entry involved. */
  readonly index?: LogIndex;
  /** When it was noticed, in the clock of the caller. */
  readonly at?: number;
  /** Why Raft does not promise to prevent this. */
  readonly excuse?: string;
}

export function nameOf(node: NodeId): string {
  return `node-${node}`;
}

/** "node-1, node-3 and node-5"; "nobody" for an empty list. */
export function namesOf(nodes: readonly NodeId[], name = nameOf): string {
  return nodes.length === 0 ? "nobody" : listOf(nodes.map((node) => name(node)));
}
