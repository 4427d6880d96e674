/** Updates a node's Raft facts by a report that may have only some of them. */
import { copyString } from "../../base/index.ts";
import type { RaftFacts } from "../protocol/index.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { isCandidate } from "./cluster-status.ts";

const NAME_LIMIT = 256;

/** Returns a node's Raft facts after a report. Drops a term that the new role has outdated. */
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

/** Whether the role change implies a new term, as when a follower becomes candidate or leader. */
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
