export { termInRuns } from "./known-log.ts";
export type { LogColumn } from "#workbench/core/stream/replicated-log/index.ts";
export { logColumns } from "./log-columns.ts";
export { type ProofEntry, proofEntries } from "./proof-entries.ts";
export { type CheckedRuns, RunReader } from "./run-reader.ts";
export {
  type KnownNodeState,
  type NodeGroups,
  type NodeNews,
  type SentMessage,
  type TestRun,
  type TestStep,
  countUntil,
  failedStepOf,
  firstToShow,
  joinedSteps,
  lastUntil,
  openingOf,
  passOf,
} from "./test-run.ts";
