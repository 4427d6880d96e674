export {
  SERVERS,
  act,
  host,
  partition,
  write,
  type LessonEntry,
  type Lesson,
  type LessonStep,
  type LessonView,
  type Prediction,
} from "./lesson.ts";
export { LESSONS } from "./catalogue.ts";
export { after, all, answered, committed, leads, logTerms, termsOf } from "./condition.ts";
export {
  type LessonRequest,
  type LessonPlan,
  type PlannedStep,
  type PlayedStep,
  type StepEnd,
  planLesson,
  playStep,
} from "./plan.ts";
