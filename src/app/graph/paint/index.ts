export { mixPixels, pixelOf } from "./color.ts";
export { drawPacketOn } from "./packet-canvas.ts";
export { type ScenePainter, createScenePainter } from "./scene-painter.ts";
