export { ClassroomBar, LectureRun } from "./page/ClassroomBar.tsx";
export { placeInLecture, titleOfRun } from "./lesson-plans.ts";
export { LessonDriver, finishedStep } from "./open-step.ts";
export { LessonList } from "./list/LessonList.tsx";
export { LessonPage } from "./page/LessonPage.tsx";
export { StepQuestion } from "./page/StepWords.tsx";
export { type ProjectorView, useProjector } from "./page/use-projector.ts";
