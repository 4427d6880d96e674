export { INVARIANTS, type Invariant, type Violation, checkStep } from "./checker.ts";
export { type CheckHistory, emptyHistory, recordStep } from "./history.ts";
export { type CheckedNode, type CheckedStep, hasBecomeLeader, namesOf } from "./checked-step.ts";
