export { LEADER_KINDS, isKnownKind } from "./message-kind.ts";
export { isInferred } from "./inferred-role.ts";
export { PrintedLineReader } from "./printed-line-reader.ts";
export { type TestMark, testMarkOf } from "./test-marks.ts";
export { PRINTED_FORMAT } from "./printed-format.ts";
