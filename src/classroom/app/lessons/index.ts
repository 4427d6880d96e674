export { ClassroomBar, LectureRun } from "./page/ClassroomBar.tsx";
export { placeInLecture } from "./lesson-plans.ts";
export { LessonDriver, finishedStep } from "./open-step.ts";
export { LessonList } from "./list/LessonList.tsx";
export { LessonPage } from "./page/LessonPage.tsx";
export { StepQuestion } from "./page/StepWords.tsx";
export { type ProjectorView, useProjector } from "./page/use-projector.ts";
export {
  ENTRY_LEGEND,
  PictureLegend,
  type LegendItem,
  TIMER,
  VOTE_LEGEND,
} from "./picture/PictureLegend.tsx";
export { CONFLICT, LogRows, ServerLogs, ProgressMarks, keepInView } from "./picture/LogRows.tsx";
export { MessagePaths, MessageSign, MovingParts, kindColor } from "./picture/MovingParts.tsx";
export { MOST_WIRED, RingDrawing, ServerLabel, cutOf, useSize } from "./picture/Ring.tsx";
export { CROSS, Cross, LostMessage, arrowPath, pathOf, wayToCrashed } from "./picture/Lines.tsx";
export { logRows, marksBefore } from "./picture/log-cells.ts";
export {
  type CutLine,
  type RingLayout,
  pointBetween,
  firstCrossing,
  em,
  ringLayout,
  sideOf,
} from "./picture/ring-layout.ts";
export { type DrawnCluster, type DrawnServer, shownState } from "./picture/server-status.ts";
export { shownValueOf } from "./picture/StoredValue.tsx";
