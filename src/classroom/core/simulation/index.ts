export { worldAfter } from "./actions/perform.ts";
export { type Action, type HostActionType, MAX_NODES, checkAction } from "./inputs/action.ts";
export { refusalOfChange } from "./actions/refused-change.ts";
export { advance, nextEventAt, stepOne } from "./run/advance.ts";
export { type World, hostOf, leaderOf, nameOfHost, type HostRequest } from "./world/world.ts";
export {
  CAPTION_LIMITS,
  type Caption,
  type Cover,
  NO_COVER,
  type Question,
  captionLine,
} from "./run/captions.ts";
export { type Operation, parseCommand } from "./world/operation.ts";
export {
  type CandidacyOutcome,
  ENTRY_FATES,
  type EntryFate,
  candidaciesOf,
  fatesOf,
  isOnMajority,
} from "./given/answers.ts";
export { GIVEN_LIMITS, highestTermIn, nameInSentence } from "./inputs/given-logs.ts";
export { type NamedLogs, readLogTable, writeLogTable } from "./given/log-table.ts";
export { createWorld } from "./world/create.ts";
export type { WorldFact, FactListener } from "./world/fact.ts";
export { type Host, heldLog } from "./world/host.ts";
export { clientRequestsOf } from "./world/tracked-request.ts";
export { EMPTY_MACHINE, applyEntry, storedValue } from "./world/state-machine.ts";
export { type Network, type NetworkPacket, isCut } from "./world/network.ts";
export {
  type ClusterPace,
  MAX_VOTERS,
  PACES,
  PACE_NAMES,
  type PaceName,
  type SimulationSetup,
  type SetupOptions,
  checkSetup,
  setupOf,
} from "./inputs/setup.ts";
export type { IdentifyHost } from "./report/node-report.ts";
export { ClusterReporter, type ReporterOptions } from "./report/reporter.ts";
export { type Run, type TimedAction, replay, runUntil, timedAction } from "./run/run.ts";
export {
  ACTIONS_LIMIT,
  MAX_RUN_TIME,
  RUN_TEXT_LIMIT,
  decodeRun,
  encodeRun,
  runTextForStudents,
} from "./run/run-text.ts";
export { type Microseconds, NEVER, inMilliseconds, milliseconds, seconds } from "./inputs/time.ts";
export { createTrace } from "./run/trace.ts";
export { type FoundViolation, hunt, simplifyRun, violationIn } from "./search/hunt.ts";
export { SHORT_SCRIPTS } from "./search/short-scripts.ts";
export { PropertyMonitor } from "./search/monitor.ts";
export { wasCommitted } from "./world/commits.ts";
