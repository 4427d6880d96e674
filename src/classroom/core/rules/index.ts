export { type CheckedRule, RuleCoverage } from "./coverage.ts";
export { unproved } from "./evidence/node-instances.ts";
export { RaftRules } from "./raft-rules.ts";
export { findStall } from "./progress/stall.ts";
export type { TestResult } from "./progress/running-test.ts";
