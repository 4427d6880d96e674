/** What a check has found: where a property was violated, and a sentence that explains it. */

import { listOf } from "../../base/index.ts";
import type { LogIndex, NodeId } from "../raft/index.ts";

export interface InvariantViolation {
  /** Explains to a student what was violated, and how. */
  readonly sentence: string;
  readonly nodes: readonly NodeId[];
  /** The log entry involved. */
  readonly index?: LogIndex;
}

export function nameOf(node: NodeId): string {
  return `node-${node}`;
}

/** "node-1, node-3 and node-5"; "nobody" for an empty list. */
export function namesOf(nodes: readonly NodeId[], name = nameOf): string {
  return nodes.length === 0 ? "nobody" : listOf(nodes.map((node) => name(node)));
}
