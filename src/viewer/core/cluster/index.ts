export {
  type ClusterNode,
  actsAsLeader,
  bytesOfNode,
  type NodeStatus,
  isCandidate,
  isDeposed,
  isDoubted,
  isFrozen,
  isMember,
  isLeading,
  nameOf,
  statusOf,
  isCutOff,
  isIsolated,
  isLearner,
  isSilentLeader,
  silentSince,
  isUnreachable,
  lacksLog,
  saysLeaderless,
  withInferred,
} from "./cluster-node.ts";
export {
  CLUSTER_LIMIT,
  JUDGED_NODES_LIMIT,
  LOCAL_VIEW_NODES_LIMIT,
  type ClusterChange,
  type KnownNodes,
  type Cluster,
  EMPTY_CLUSTER,
  isFromLogs,
  showsMetadata,
  leadersOf,
} from "./cluster.ts";
export { type ClusterDraft, closeDraft, openDraft } from "./draft.ts";
export { lastKnownCluster, markStale } from "./stale.ts";
export { apply, describesNodes, reduce } from "./reduce.ts";
export {
  type YesNoUnknown,
  type VoterCounts,
  NO_VOTERS,
  countNode,
  countVoters,
  hasMajority,
  isLeaderless,
  isOutOfOrder,
  isSingleExporter,
  isTakingPart,
  mayHaveUnseenMajority,
  needsEveryMember,
  seesOnlyMinority,
  majorityOf,
} from "./voter-counts.ts";
export { type CutName, lettersThatFit, nameCutter } from "./cut-names.ts";
export { type Identity, distinctNames, identityAfter } from "./distinct-names.ts";
export { type ShortNames, shortNodeNames } from "./short-names.ts";
export { snapshotFrame, snapshotOf } from "./snapshot-frame.ts";
export { nodeStateText } from "./node-state-text.ts";
export { UNREPORTED_MS, saysNothingNew } from "./unreported-leader.ts";
export {
  type Assessment,
  type CountsAssessment,
  type Obstacle,
  assess,
  assessCounts,
  withIndirectVotes,
  obstacleOf,
  followedAmong,
  missedBy,
  isConfirmedRunning,
} from "./assessment.ts";
export { hasSameStatus, isNews } from "./compare-nodes.ts";
export { lastLeaderOf } from "./absences.ts";
export { copyFields } from "./reported-node.ts";
export type { SeenRequest } from "./seen-requests.ts";
export type {
  HigherTerm,
  InterpretedChange,
  InterpretedMessage,
  View,
} from "./interpreted-message.ts";
export { isSameCluster } from "./identity.ts";
export { type KnownCut, cutKey, isLinkCut } from "./known-cuts.ts";
export { mayLackVoterChange } from "./voter-change.ts";
export { type BlankHabit, withBlanks, withoutBlanks } from "./omitted-blanks.ts";
export { lacksOnlyState, unheardStatelessPeers } from "./stateless-peers.ts";
