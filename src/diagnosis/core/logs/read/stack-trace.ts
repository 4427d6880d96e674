/** Reads the cause of a Java crash from the stack trace below its fatal line. */
import type { FileContext, LinesAround } from "./file-context.ts";
import type { UnwrappedLine } from "./unwrapped-line.ts";

/** Enough for some hundred frames, with a log store's labels on each. */
const TRACE_LETTERS = 100_000;
/** The head of a trace, or of a cause. The group leaves out the class's package. */
const EXCEPTION = /^(?:[a-z]\w*\.)+([\w$]*(?:Exception|Error)\b.*?)\.?$/;

/** The last `Caused by`, or else the exception itself. Undefined if no trace follows the line. */
export function rootCauseBelow(
  fatal: UnwrappedLine,
  around: LinesAround,
  context: FileContext,
): string | undefined {
  let cause: string | undefined;
  for (const text of around.later(TRACE_LETTERS).split("\n")) {
    // After a wrapper's time, these two words would pass for syslog's host and program.
    const { message, host, program, isInside } = context.unwrap(text.replace("Caused by: ", ""));
    if (message === "" || host !== fatal.host || program !== fatal.program) continue;

    // A line with a level begins the next record.
    if (isInside) break;
    cause = EXCEPTION.exec(message)?.[1] ?? cause;
  }

  return cause;
}
