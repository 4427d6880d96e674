export {
  SequencePainter,
  type SequenceTarget,
  type PaintedSequence,
  laneTargetUnder,
} from "./sequence-painter.ts";
export { sequenceSvg, rowsSvg } from "./sequence-svg.ts";
export type { SequenceStyle } from "./paint-sequence.ts";
