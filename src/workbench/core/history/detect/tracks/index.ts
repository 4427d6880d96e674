export { HistoryBuilder, INCIDENTS_LIMIT } from "./history-builder.ts";
export {
  ABSENT,
  CUT_OFF,
  GHOST,
  LEADERS,
  type NodeTrack,
  type NodeTracks,
  type ObservationGap,
  STATUS_BY_PRIORITY,
  isMemberCode,
  withoutCutOff,
} from "./node-tracks.ts";
export type { Series } from "./series.ts";
export { LEADERSHIPS_LIMIT, type Leadership } from "../incidents/index.ts";
export { Track } from "./track.ts";
