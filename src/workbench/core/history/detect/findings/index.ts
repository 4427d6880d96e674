export { Churn } from "./churn.ts";
export { Commits, isFarBehind } from "./commits.ts";
export { wordDoubt } from "./doubt-text.ts";
export type { Doubt } from "./doubts.ts";
export type { Remarks } from "./replication.ts";
export { isPartitionShown } from "./partitions.ts";
