export { type Arrow, arrowPolygons } from "./arrow.ts";
export { Board, type PlacedPlate, arrowColor, boxAround } from "./board.ts";
export { type Curve, pointOn, touches } from "./curve.ts";
export { RecentTraffic } from "./recent-traffic.ts";
export type { Sightings } from "./sightings.ts";
export { type Plate, pill } from "./plates.ts";
export { type StepArrow, labelStep, stepArrows } from "./step-arrows.ts";
export {
  DEFAULT_FLIGHT_MS,
  HURRIED_MS,
  LOST_AT,
  type Plans,
  type RecordPlan,
  TIMED_RECORDS,
  flightMsOf,
  isFloodAt,
  longestFlightMs,
} from "./timetable.ts";
export { type EdgeLook, type IsLossOver, decideEdgeLooks, isSameLook } from "./traffic-arrows.ts";
export { labelTraffic } from "./traffic-labels.ts";
