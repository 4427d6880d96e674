export {
  type Alarm,
  MAX_LEADERLESS_MS,
  MIN_LEADERLESS_MS,
  alarmText,
  compareUrgency,
  isUrgent,
  learnedLeaderlessThreshold,
} from "./alarm.ts";
export { AlarmFold, type AlarmInput } from "./alarm-fold.ts";
