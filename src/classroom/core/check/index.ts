export type { CheckResult } from "./findings.ts";
export { findingLines, proofLines } from "./finding-lines.ts";
export { type CheckReport, type CheckedTest, StreamCheck } from "./stream-check.ts";
