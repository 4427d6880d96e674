export { Churn } from "./churn.ts";
export { HANDOVER_MS } from "./leader-changes.ts";
export { Commits, isFarBehind } from "./commits.ts";
export { wordDoubt } from "./doubt-text.ts";
export type { Remarks } from "./replication.ts";
export { StreamFindings } from "./stream-findings.ts";
export { observedProblemOf, programOf, setupOf, streamProblems } from "./stream-problems.ts";
