export { Intake, type IntakeListener } from "./intake.ts";
export { MessageHistory } from "./message-history.ts";
export { StreamFindings } from "./stream-findings.ts";
export { streamProblems } from "./stream-problems.ts";
export { observedProblemOf, problemSetupOf } from "./observed-problem.ts";
export { EventLogHistory } from "./event-log-history.ts";
export type { BusyTimes } from "../detect/tracks/busy-times.ts";
