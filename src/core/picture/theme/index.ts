export {
  ITS_REPLY,
  type KindStyle,
  type PacketShape,
  kindStyle,
  packetPath,
} from "./message-kind.ts";
export {
  type FillPattern,
  type LineStyle,
  NODE_STATUSES,
  STATUS_STYLES,
  hinderedRing,
  type ShapePart,
  type ThemeName,
  shapeStroke,
  statusText,
} from "./node-status.ts";
export { PALETTES, type Palette, statusCssColor } from "./palette.ts";
export { circlePath, crossPath, polygonPath } from "./paths.ts";
