/**
 * Compares two states of a node, from coarse to fine: whether users see a difference
 * (`hasSameStatus`), whether the history needs it (`isNews`), and whether there is any
 * (`sameNode`).
 */
import { isSameList } from "../base/index.ts";
import type { ClusterChange } from "./cluster.ts";
import {
  type ClusterNode,
  isDoubted,
  isFrozen,
  isIsolated,
  isLearner,
  isMember,
  isUnasked,
  isUnreachable,
  saysLeaderless,
} from "./cluster-node.ts";
import { isSingleExporter, isTakingPart } from "./voter-counts.ts";
import { NODE_FIELDS } from "../protocol/index.ts";

/**
 * Whether two states of a node look the same to users: the same role, and equally down, cut off or
 * unreachable.
 */
export function hasSameStatus(a: ClusterNode, b: ClusterNode): boolean {
  return (
    a.role === b.role &&
    a.isInactive === b.isInactive &&
    isIsolated(a) === isIsolated(b) &&
    isUnreachable(a) === isUnreachable(b)
  );
}

/** Whether a change matters to the history, as a new role does and a new commit index doesn't. */
export function isNews(change: ClusterChange): boolean {
  const { before, after } = change;
  if (before === undefined || after === undefined) return true;
  return (
    before.isDescribed !== after.isDescribed ||
    (before.commonName !== "" && before.commonName !== after.commonName) ||
    !hasSameStatus(before, after) ||
    isFrozen(before) !== isFrozen(after) ||
    isConfirmation(change)
  );
}

/**
 * Whether a change leaves the visible status alone but affects the assessment of the cluster.
 * Examples: a node is confirmed after a reconnect, enters a new term, or becomes a voter.
 */
function isConfirmation({ before, after }: ClusterChange): boolean {
  if (before === undefined || after === undefined) return false;
  if (isMember(before) !== isMember(after)) return true;
  if (!hasSameStatus(before, after)) return false;

  return (
    before.isStale !== after.isStale ||
    before.isListed !== after.isListed ||
    !hasSameDoubts(before, after) ||
    isLearner(before) !== isLearner(after) ||
    saysLeaderless(before) !== saysLeaderless(after) ||
    isUnasked(before) !== isUnasked(after) ||
    isSingleExporter(before) !== isSingleExporter(after) ||
    before.inferred.view?.isOwn !== after.inferred.view?.isOwn ||
    isTakingPart(before) !== isTakingPart(after) ||
    before.raft?.term !== after.raft?.term
  );
}

/** Whether the same is concluded about whether the node runs, and still leads. */
function hasSameDoubts(a: ClusterNode, b: ClusterNode): boolean {
  return (
    isDoubted(a) === isDoubted(b) &&
    a.inferred.absence === b.inferred.absence &&
    a.inferred.hearsay === b.inferred.hearsay &&
    a.inferred.isUnheard === b.inferred.isUnheard
  );
}

export function sameNode(a: ClusterNode, b: ClusterNode): boolean {
  return (
    hasSameStatus(a, b) &&
    a.isExporter === b.isExporter &&
    a.isDescribed === b.isDescribed &&
    a.isListed === b.isListed &&
    a.isStateless === b.isStateless &&
    a.isStale === b.isStale &&
    a.hasSeveralRoles === b.hasSeveralRoles &&
    a.raft === b.raft &&
    a.requests === b.requests &&
    a.inferred.view === b.inferred.view &&
    hasSameDoubts(a, b) &&
    isSameList(a.flags, b.flags) &&
    isSameList(a.otherWords, b.otherWords) &&
    NODE_FIELDS.every((name) => a[name] === b[name])
  );
}
