export { allows, refusalOf } from "./allowed-actions.ts";
export type { GoalCondition, Exercise, Level } from "./exercise.ts";
export { EXERCISES } from "./catalogue.ts";
export { briskCluster } from "./clusters.ts";
export {
  Judge,
  type ExerciseResult,
  runTextUntil,
  startOf,
  underRules,
  withWholeOpening,
} from "./judge.ts";
