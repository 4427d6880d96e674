export { type SequenceAxes, divisionMs } from "./compose-arrows.ts";
export {
  type SequenceComposer,
  type SequenceInput,
  axesOf,
  createSequenceComposer,
  plotOf,
} from "./compose-sequence.ts";
export { arrowUnder, laneUnder } from "./sequence-hit.ts";
export { type ArrowLabel, ArrowLabels } from "./arrow-labels.ts";
export { furthestScroll, laneSpacing, lanesThatFit } from "./sequence-lanes.ts";
export { type EventMatcher, createEventMatcher } from "./event-matcher.ts";
export {
  ARROW_FLAG,
  type Arrows,
  type SequenceScene,
  type SequenceOrientation,
  type SequenceLane,
  type LaneSegment,
  createArrows,
} from "./sequence-scene.ts";
export {
  EMPTY_SEARCH,
  MAX_SEARCH_LENGTH,
  type SequenceSearch,
  parseSearch,
  quotedForSearch,
} from "./sequence-search.ts";
export {
  REPLY_DASH,
  outcomeStrokes,
  loopCurve,
  noLatencyRing,
  arrowShape,
} from "./arrow-shapes.ts";
export { arrowText, laneText } from "./sequence-text.ts";
export { type TimeWindow, spanOf } from "../axis/time-window.ts";
export { type CutName, lettersThatFit } from "#viewer/core/cluster/index.ts";
export { type PlacedRow, type RowsScene, composeRows, rowText } from "./rows/compose-rows.ts";
export type { SequenceRow } from "./rows/row.ts";
export type { RowWord } from "./rows/row-marks.ts";
export { RowWindow } from "./rows/row-window.ts";
export { wordEdges } from "./lane-words.ts";
