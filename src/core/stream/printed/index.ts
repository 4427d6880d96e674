export { ORIGIN_FRAME } from "./origin-frame.ts";
export { frameInLine } from "./printed-line.ts";
export { PrintedLineReader } from "./printed-line-reader.ts";
