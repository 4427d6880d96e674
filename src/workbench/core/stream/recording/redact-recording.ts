/** Masks the secrets in a recording. Lines with nothing to take out stay byte for byte. */
import { SECRETS, redactFrame } from "#viewer/core/protocol/index.ts";
import { readRecordingLine, LINE } from "./recording-line.ts";

/** Stands for a damaged line, whose secrets can't be found reliably. Readers skip both. */
export const DAMAGED_LINE = "(a damaged line was left out)";
/** Base64 hides what a line holds from the quick check. */
const BINARY_LINE = /,\s*"b"\s*,/;

/** Redacts a part of a recording, which may be any number of whole lines. */
export function redactRecording(lines: string): string {
  if (!mayApply(lines)) return lines;
  return lines
    .split("\n")
    .map((line) => (mayApply(line) ? redactLine(line) : line))
    .join("\n");
}

function mayApply(text: string): boolean {
  return SECRETS.mayApply(text) || BINARY_LINE.test(text);
}

function redactLine(line: string): string {
  const read = readRecordingLine(line.trimStart());
  if (read === undefined) return DAMAGED_LINE;
  if (read.type === LINE.binary) return line;
  if (!("text" in read)) return redactFrame(line.trimStart());
  const text = redactFrame(read.text);
  return text === read.text ? line : JSON.stringify([read.since, read.type, text]);
}
