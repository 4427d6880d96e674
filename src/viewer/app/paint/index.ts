export { canvasAsPng, canvasPen, measuredWidth } from "./canvas-pen.ts";
export { paintSceneLines } from "./draw-backdrop.ts";
export { paintEye, paintGlyph } from "./node-glyph.ts";
export { nodeLabelOf, paintLabel } from "./node-label.ts";
export { drawPacketOn, drawnDirection, paintCross, paintPacket } from "./packet-glyph.ts";
export { paysToPaintDirectly } from "./paint-directly.ts";
export { mixPixels, pixelOf } from "./raster.ts";
export { ScenePainter } from "./scene-painter.ts";
