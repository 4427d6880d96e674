export { act } from "./actions/perform.ts";
export type { Action, HostActionType } from "./actions/action.ts";
export { advance, nextEventAt, stepOne } from "./world/advance.ts";
export type { Autopilot } from "./world/autopilot-state.ts";
export { checkAction } from "./actions/check-action.ts";
export { MAX_NODES, MAX_VOTERS, checkSetup } from "./run/check-setup.ts";
export { parseCommand } from "./clients/command.ts";
export { createWorld } from "./world/create.ts";
export type { StatusCause, Fact, FactListener } from "./world/fact.ts";
export { explain } from "./explain/explain.ts";
export type { ExplainedKind, Explanation } from "./explain/explanation-text.ts";
export type { Host, HostStatus } from "./world/host.ts";
export { valueOf } from "./world/state-machine.ts";
export { type Network, type NetworkPacket, isCut } from "./world/network.ts";
export type { Client, Operation } from "./clients/operation.ts";
export { PACES, PACE_NAMES, type ClusterPace, type PaceName } from "./run/pace.ts";
export { type IdentifyHost, defaultIdentity } from "./report/node-report.ts";
export { type ClusterReporter, type ReporterOptions, createReporter } from "./report/reporter.ts";
export { type Run, type TimedAction, replay, timedAction } from "./run/run.ts";
export { ACTIONS_LIMIT, MAX_RUN_TIME } from "./run/compact-run.ts";
export { RUN_TEXT_LIMIT, decodeRun, encodeRun } from "./run/run-text.ts";
export { type Setup, type SetupOptions, autopilotFor, setupOf } from "./run/setup.ts";
export { type Microseconds, NEVER, inMilliseconds, milliseconds, seconds } from "./world/time.ts";
export { type Trace, createTrace } from "./run/trace.ts";
export { type World, hostOf, leaderOf } from "./world/world.ts";
export { linearizabilityViolation } from "./linearizability/check.ts";
export {
  type FoundViolation,
  PropertyMonitor,
  hunt,
  huntBySeed,
  simplifyRun,
  simplifySteps,
  violationIn,
  randomRun,
} from "./search/index.ts";
