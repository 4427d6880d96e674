export { ORIGIN_FRAME, frameInLine } from "./printed-line.ts";
export { PrintedLineReader } from "./printed-line-reader.ts";
