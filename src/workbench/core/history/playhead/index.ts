export {
  type Loop,
  PlayheadClock,
  type SeekableRange,
  type StepUnit,
  stepFrom,
} from "./playhead-clock.ts";
export { PastClusters } from "./past-clusters.ts";
export { PastObserver } from "./past-observer.ts";
export { createPastEventLog } from "./past-event-log.ts";
