/**
 * The text formats that the diagnosis and the classroom add: logs, and a student's printed lines.
 */
import type { TextFormats } from "#workbench/core/inputs/index.ts";
import { isKnownLogLine, looksLikeLog } from "#diagnosis/core/logs/index.ts";
import { PRINTED_FORMAT } from "#classroom/core/printed/index.ts";

export const TEXT_FORMATS: TextFormats = {
  looksLikeLog,
  printed: { ...PRINTED_FORMAT, recognises: hasPrintedLine },
};

/** A system that logs JSON may have `node` and `term` in a line, just like a student's Raft. */
function hasPrintedLine(beginning: string): boolean {
  return beginning
    .split("\n")
    .some((line) => PRINTED_FORMAT.recognises(line) && !isKnownLogLine(line));
}
