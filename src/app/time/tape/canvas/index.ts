export type { StretchEnd, StretchInView } from "./stretch.ts";
export type { DrawnTape, TapeStage } from "./tape-interface.ts";
export { createTapePainter } from "./tape-painter.ts";
export type { TapeMarks, TapeSource } from "./tape-state.ts";
export { mountTape } from "./tape-stage.ts";
export { TAPE_COLORS } from "./text-painter.ts";
