export { type Alarm, alarmText, compareUrgency, isUrgent } from "./alarm.ts";
export { AlarmFold, type AlarmInput } from "./alarm-fold.ts";
export {
  DEFAULT_LEADERLESS_MS,
  MIN_LEADERLESS_MS,
  MAX_LEADERLESS_MS,
  learnedLeaderlessThreshold,
} from "./leaderless-threshold.ts";
