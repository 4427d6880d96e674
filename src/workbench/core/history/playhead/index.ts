export {
  type Loop,
  PlayheadClock,
  type SeekableRange,
  type StepUnit,
  stepFrom,
} from "./playhead-clock.ts";
export { PastClusters } from "./past-clusters.ts";
export { PastStreamState } from "./past-stream-state.ts";
export { createPastEventLog } from "./past-event-log.ts";
