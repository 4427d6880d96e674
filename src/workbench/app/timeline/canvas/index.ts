export type { TimeRangeEnd, TimeRangeInView } from "./time-range.ts";
export type { DrawnTimeline, TimelineStage } from "./timeline-interface.ts";
export type { TimelineSource } from "./timeline-state.ts";
export { mountTimeline } from "./timeline-stage.ts";
