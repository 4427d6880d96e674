export {
  type DiagramStyle,
  type DiagramPainter,
  type PaintedDiagram,
  createDiagramPainter,
} from "./diagram-painter.ts";
