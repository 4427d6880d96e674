export {
  type Alarm,
  MAX_LEADERLESS_MS,
  MIN_LEADERLESS_MS,
  alarmText,
  compareUrgency,
  isUrgent,
  learnedLeaderlessThreshold,
} from "./alarm.ts";
export { AlarmTracker, type AlarmInput } from "./alarm-tracker.ts";
