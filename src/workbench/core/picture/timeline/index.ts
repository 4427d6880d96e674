export type { DayShift } from "../axis/ticks.ts";
export {
  type NodeGap,
  type TimelineMarker,
  type TimelineRange,
  composeTimeline,
  measureTimeline,
  type TimelineGroups,
} from "./compose-timeline.ts";
export {
  type TimelineIncidents,
  NO_INCIDENTS,
  adjacentIncident,
  timelineIncidentsOf,
} from "./timeline-incidents.ts";
export { labelStart, problemUnder } from "./compose-problems.ts";
export { NO_PROBLEMS, type TimelineProblems, timelineProblemsOf } from "./timeline-problems.ts";
export { chooseLanes } from "./lane-choice.ts";
export { instantText } from "./instant-text.ts";
export { Timeline } from "./read-timeline.ts";
export {
  type BandBar,
  type PixelRange,
  type TimelineStrip,
  type TimelineScene,
  createTimelineScene,
} from "./timeline-scene.ts";
