/** Majority decisions. In a joint membership both halves must agree. */
import { type NodeDraft, isBroken } from "./draft.ts";
import { progressOf } from "./progress.ts";
import type { LogIndex, NodeId } from "./log/types.ts";

export type VoteResult = "won" | "lost" | "pending";

/** The smallest number of voters that is a majority. */
export function quorumSize(count: number): number {
  return (count - (count % 2)) / 2 + 1;
}

/**
 * The highest index that a majority has acknowledged. Without voters it is Infinity, so that the
 * empty half of a joint membership leaves the decision to the other half.
 */
export function committedIndex(
  voters: readonly NodeId[],
  acknowledged: (node: NodeId) => LogIndex | undefined,
): LogIndex {
  if (voters.length === 0) return Number.POSITIVE_INFINITY;
  const indexes: LogIndex[] = [];
  for (const voter of voters) {
    // Insertion sort, highest first: few numbers, but this runs for each reply.
    const index = acknowledged(voter) ?? 0;
    let position = indexes.length;
    while (position > 0 && (indexes[position - 1] ?? 0) < index) position--;
    indexes.splice(position, 0, index);
  }

  return indexes[quorumSize(voters.length) - 1] ?? 0;
}

/** The highest index that both halves of a joint membership have (dissertation, section 4.3). */
export function jointCommittedIndex(
  voters: readonly NodeId[],
  outgoing: readonly NodeId[],
  acknowledged: (node: NodeId) => LogIndex | undefined,
): LogIndex {
  return Math.min(committedIndex(voters, acknowledged), committedIndex(outgoing, acknowledged));
}

/**
 * The result of a vote so far. `voteOf` returns undefined for a voter that has not answered. A vote
 * without any voters is won.
 */
export function voteResult(
  voters: readonly NodeId[],
  voteOf: (node: NodeId) => boolean | undefined,
  needed: number = quorumSize(voters.length),
): VoteResult {
  if (voters.length === 0) return "won";
  let granted = 0;
  let missing = 0;
  for (const voter of voters) {
    const vote = voteOf(voter);
    if (vote === true) {
      granted++;
    } else if (vote === undefined) {
      missing++;
    }
  }

  if (granted >= needed) return "won";
  return granted + missing >= needed ? "pending" : "lost";
}

/** The result of a vote in a joint membership: won if won in both halves, lost if lost in one. */
export function jointVoteResult(
  voters: readonly NodeId[],
  outgoing: readonly NodeId[],
  voteOf: (node: NodeId) => boolean | undefined,
): VoteResult {
  return bothOf(voteResult(voters, voteOf), voteResult(outgoing, voteOf));
}

function bothOf(one: VoteResult, other: VoteResult): VoteResult {
  if (one === other) return one;
  return one === "lost" || other === "lost" ? "lost" : "pending";
}

/** The previous voters, who must also agree while the membership is joint. */
function outgoing(draft: NodeDraft): readonly NodeId[] {
  return isBroken(draft, "new-voters-decide") ? [] : draft.node.membership.outgoing;
}

/** The result of this node's candidacy so far (paper, section 5.2). */
export function electionResult(draft: NodeDraft): VoteResult {
  const { votes, membership } = draft.node;
  const voteOf = (node: NodeId): boolean | undefined =>
    votes.find((answer) => answer.node === node)?.granted;
  const resultOf = (voters: readonly NodeId[]): VoteResult => {
    const { length } = voters;
    const half = Math.max(1, quorumSize(length) - 1);
    return voteResult(voters, voteOf, isBroken(draft, "minority-elects") ? half : undefined);
  };
  return bothOf(resultOf(membership.voters), resultOf(outgoing(draft)));
}

/** Whether these nodes include a quorum. */
export function isQuorum(draft: NodeDraft, isAmong: (node: NodeId) => boolean): boolean {
  const vote = (node: NodeId): true | undefined => (isAmong(node) ? true : undefined);
  return jointVoteResult(draft.node.membership.voters, outgoing(draft), vote) === "won";
}

/** The highest entry that a quorum has on disk (paper, section 5.3). */
export function replicatedIndex(draft: NodeDraft): LogIndex {
  const { membership, progress } = draft.node;
  const voters = isBroken(draft, "learners-count")
    ? [...membership.voters, ...membership.learners]
    : membership.voters;
  return jointCommittedIndex(
    voters,
    outgoing(draft),
    (node) => progressOf(progress, node)?.matchIndex,
  );
}
