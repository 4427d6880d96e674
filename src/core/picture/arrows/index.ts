export { type Arrow, arrowPolygons } from "./arrow.ts";
export { Board, type PlacedPlate, arrowColor, boxAround } from "./board.ts";
export { type Curve, pointOn, touches } from "./curve.ts";
export { RecentTraffic } from "./recent-traffic.ts";
export type { Sightings } from "./sightings.ts";
export { type Plate, pill } from "./plates.ts";
export { type StepArrow, labelStep, stepArrows } from "./step-arrows.ts";
export {
  DEFAULT_FLIGHT_MS,
  LOST_AT,
  TIMED_RECORDS,
  flightMsOf,
  longestFlightMs,
} from "./timetable.ts";
export { type EdgeLook, type IsLossOver, decideEdgeLooks, isSameLook } from "./traffic-arrows.ts";
export { labelTraffic } from "./traffic-labels.ts";
