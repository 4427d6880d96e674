/** Redacts a recording that is passed on. Lines with nothing to take out stay byte for byte. */
import { type Redaction, SECRETS, redactFrame } from "../protocol/index.ts";
import { readRecordingLine, LINE } from "./recording-line.ts";

/** Base64 hides what a line holds from the quick check. */
const BINARY_LINE = /,\s*"b"\s*,/;

/** Redacts a part of a recording, which may be any number of whole lines. */
export function redactRecording(lines: string, redaction = SECRETS): string {
  const mayApply = (text: string): boolean => redaction.mayApply(text) || BINARY_LINE.test(text);
  if (!mayApply(lines)) return lines;
  return lines
    .split("\n")
    .map((line) => (mayApply(line) ? redactLine(line, redaction) : line))
    .join("\n");
}

function redactLine(line: string, redaction: Redaction): string {
  const read = readRecordingLine(line.trimStart());
  // Leave a damaged line out: its secrets can't be found reliably, and readers skip it anyway.
  if (read === undefined) return "(a damaged line was left out)";
  if (read.type === LINE.binary) return line;
  if (!("text" in read)) return redactFrame(line.trimStart(), redaction);
  const text = redactFrame(read.text, redaction);
  return text === read.text ? line : JSON.stringify([read.since, read.type, text]);
}
