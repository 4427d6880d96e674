export { type FoundViolation, hunt, huntBySeed } from "./hunt.ts";
export { PropertyMonitor } from "./monitor.ts";
export { simplifyRun, simplifySteps, violationIn } from "./violation-in-run.ts";
export { randomRun } from "./random-run.ts";
