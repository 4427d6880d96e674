export {
  SPLIT_NODES_LIMIT,
  canSplit,
  freshCutAt,
  reportedSplit,
  splitAmong,
  splitAt,
  splitDuring,
} from "./split.ts";
export { type SplitLeaders, commitText, findCommitter, splitLeaders } from "./split-text.ts";
export { countSidesApart } from "./healing.ts";
export { cutNetworkOf } from "./cut-network.ts";
export { splitSentence } from "./split-sentence.ts";
export { areOnOtherSides, isOutOfReach, isReachFinal, sidesByReach } from "./reach.ts";
export { sidesOf } from "./sides.ts";
