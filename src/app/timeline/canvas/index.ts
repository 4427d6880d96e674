export type { TimeRangeEnd, TimeRangeInView } from "./time-range.ts";
export type { DrawnTimeline, TimelineStage } from "./timeline-interface.ts";
export { createTimelinePainter } from "./timeline-painter.ts";
export type { TimelineMarks, TimelineSource } from "./timeline-state.ts";
export { mountTimeline } from "./timeline-stage.ts";
export { TIMELINE_COLORS } from "./text-painter.ts";
