export { captionOf } from "./caption.ts";
export { type Film, startFilm, filmType, filmedTimeRange } from "./film.ts";
export { type ImageComposer, createImageComposer } from "./image-scene.ts";
export {
  PNG_RATIO,
  canvasAsPng,
  drawCaptioned,
  drawGraphImage,
  graphSvg,
  withCaption,
} from "./image-file.ts";
export { reportOf } from "./session-report.ts";
export { sessionTitle } from "./session-title.ts";
export {
  TIME_RANGE_NAMES,
  type TimeRange,
  type TimeRangeName,
  type TimeRanges,
  instantInIncident,
  isSameTimeRange,
  proposedTimeRange,
  timeRangesOf,
} from "./time-range.ts";
export { LOG_LINES, quotedLines } from "./log-lines.ts";
