export { canvasPen, measuredWidth } from "./canvas-pen.ts";
export { paintWires } from "./draw-backdrop.ts";
export { nodeLabelOf, paintEye, paintGlyph, paintLabel } from "./node-glyph.ts";
export { drawPacketOn, paintCross, paintPacket } from "./packet-glyph.ts";
export { mixPixels, pixelOf } from "./raster.ts";
export { ScenePainter } from "./scene-painter.ts";
