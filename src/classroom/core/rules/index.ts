export type { CheckedRule } from "./coverage.ts";
export { unproved } from "./evidence/node-instances.ts";
export { RaftRules } from "./raft-rules.ts";
export type { TestResult } from "./progress/running-test.ts";
