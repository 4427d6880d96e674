export { ElectionTimers } from "./election-timers.ts";
export { EXPLANATIONS_LIMIT, Explanations } from "./explanations.ts";
export { Problems, carriedProblems, ongoingAmong } from "./problems.ts";
export type { ReportedProblem } from "#viewer/core/protocol/index.ts";
export { StreamState, type ConnectionStatus, CATCH_UP_MS } from "./stream-state.ts";
export { type NumberedRefusal, NO_COUNTS, type ProtocolCounts } from "./message-counts.ts";
