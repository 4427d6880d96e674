export {
  MAX_SPEED,
  type Loop,
  PlayheadClock,
  type SeekableRange,
  MIN_SPEED,
  type StepUnit,
  stepFrom,
} from "./playhead-clock.ts";
export { PastObserver } from "./past-observer.ts";
export { type PastEventLog, createPastEventLog } from "./past-event-log.ts";
