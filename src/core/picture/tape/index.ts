export type { DayShift } from "../axis/ticks.ts";
export {
  type NodeGap,
  type TapeMarker,
  type TimeRange,
  composeTape,
  measureTape,
} from "./compose-tape.ts";
export {
  type TapeIncidents,
  NO_INCIDENTS,
  adjacentIncident,
  tapeIncidentsOf,
} from "./tape-incidents.ts";
export { chooseLanes, statusCode } from "./lane-choice.ts";
export { instantText } from "./instant-text.ts";
export { type Tape, createTape } from "./read-tape.ts";
export { type BandBar, type TapeStrip, type TapeScene, createTapeScene } from "./tape-scene.ts";
export { CUT_OFF, STATUS_BY_PRIORITY, withoutCutOff } from "./status-codes.ts";
