export { type Health, healthOf } from "./health.ts";
export { type Trouble, leadersText } from "./reasons.ts";
export { type Narrator, type Sentence, createNarrator } from "./narrate.ts";
export {
  type Freshness,
  type MessagePace,
  createMessagePace,
  freshnessOf,
  silenceLimits,
} from "./freshness.ts";
export { formatDuration, formatWholeSeconds } from "./format-duration.ts";
export { QUIET_LOGS_MS, isBlindPause, isFromLogs, sourceFreshness } from "./silence.ts";
