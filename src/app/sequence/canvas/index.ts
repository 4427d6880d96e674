export {
  DiagramPainter,
  type DiagramTarget,
  type PaintedDiagram,
  nodeUnder,
} from "./diagram-painter.ts";
export { diagramSvg, rowsSvg } from "./diagram-svg.ts";
export type { DiagramStyle } from "./paint-diagram.ts";
