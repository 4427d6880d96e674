export { ITS_REPLY, REFUSED_VOTE, kindStyle, packetPath } from "./message-kind.ts";
export {
  type FillPattern,
  NODE_STATUSES,
  STATUS_STYLES,
  hinderedRing,
  lineStyleOf,
  type ShapePart,
  type ThemeName,
  shapeStroke,
  statusText,
} from "./node-status.ts";
export { FONT, PALETTES, type Palette, statusCssColor } from "./palette.ts";
export { circlePath, crossPath } from "./paths.ts";
export { VOTE_MARKS } from "./vote-marks.ts";
