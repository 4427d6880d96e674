export {
  SequencePainter,
  type SequenceTarget,
  type PaintedSequence,
  nodeUnder,
} from "./sequence-painter.ts";
export { sequenceSvg, rowsSvg } from "./sequence-svg.ts";
export type { SequenceStyle } from "./paint-sequence.ts";
