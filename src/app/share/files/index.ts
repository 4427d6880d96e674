export { captionOf } from "./caption.ts";
export { type Film, startFilm, filmType, filmedStretch } from "./film.ts";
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
  STRETCH_NAMES,
  type Stretch,
  type StretchName,
  type Stretches,
  instantInIncident,
  isSameStretch,
  proposedStretch,
  stretchesOf,
} from "./stretch.ts";
export { LOG_LINES, quotedLines } from "./log-lines.ts";
