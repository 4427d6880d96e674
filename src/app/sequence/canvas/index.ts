export { DiagramPainter, type PaintedDiagram } from "./diagram-painter.ts";
export { diagramSvg } from "./diagram-svg.ts";
export type { DiagramStyle } from "./paint-diagram.ts";
