export {
  type Split,
  SPLIT_NODES_LIMIT,
  canSplit,
  freshCutAt,
  splitAmong,
  splitAt,
  splitDuring,
} from "./split.ts";
export { type SplitLeaders, commitText, cutText, splitLeaders } from "./split-text.ts";
export { splitSentence } from "./split-sentence.ts";
export { areOnOtherSides, isOutOfReach, isReachFinal, sidesByReach } from "./reach.ts";
