/** Updates a node's Raft facts by a report that may have only some of them. */
import { copyString } from "../../base/index.ts";
import type { RaftFacts } from "../protocol/index.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { isCandidate } from "./cluster-status.ts";

const NAME_LIMIT = 256;

/** `reported`: undefined if the report says nothing of it. */
export function raftAfter(
  before: ClusterNode,
  role: ClusterNode["role"],
  reported: RaftFacts | undefined,
): RaftFacts | undefined {
  if (reported !== undefined) return shortened(reported);
  if (before.raft?.term === undefined || !beginsTerm(before, role)) return before.raft;
  const { term: _, votedFor: _vote, ...others } = before.raft;
  return Object.keys(others).length === 0 ? undefined : others;
}

/** A node stands for election, and wins, in a term that is newer than the one it followed in. */
function beginsTerm(before: ClusterNode, role: ClusterNode["role"]): boolean {
  if (before.role === role) return false;
  return isCandidate({ role }) || (role === "leader" && !isCandidate(before));
}

function shortened(raft: RaftFacts): RaftFacts {
  const { votedFor } = raft;
  return votedFor === undefined || votedFor.length <= NAME_LIMIT
    ? raft
    : { ...raft, votedFor: copyString(votedFor.slice(0, NAME_LIMIT)) };
}
