export {
  PARTITION_NODES_LIMIT,
  canBePartitioned,
  freshCutAt,
  reportedPartition,
  partitionAmong,
  partitionAt,
  partitionDuring,
} from "./partition.ts";
export { type PartitionLeaders, commitText, partitionLeaders } from "./partition-text.ts";
export { findCommitter } from "./committer.ts";
export { countSidesApart } from "./healing.ts";
export { cutNetworkOf } from "./cut-network.ts";
export { partitionSentence } from "./partition-sentence.ts";
export { areOnOtherSides, isOutOfReach, isReachFinal, sidesByReach } from "./reach.ts";
export { sidesOf } from "./sides.ts";
