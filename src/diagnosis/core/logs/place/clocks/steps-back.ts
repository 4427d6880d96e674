/**
 * Reports the steps back in a log's time that weren't corrected. We can't tell whether the clock
 * was set back there or older lines follow newer ones, so the answer gets a note.
 */
import { displayText } from "#viewer/core/base/index.ts";
import type { LinePlace, LoggedFact, ReadLogs } from "../../read/log-reader.ts";
import { groupSegments } from "../../read/records/segments.ts";
import { fileName } from "../../read/unread-lines.ts";
import { isAfterJump } from "../../read/clock-watch.ts";

/** A step back in time, located at the first line after the step. */
export interface StepBack extends LinePlace {
  readonly byMs: number;
}

/**
 * The steps back that don't lie between two facts of a source. `clockRunsOf` handles the others.
 */
export function outerStepsOf(
  facts: readonly LoggedFact[],
  { stepsBack }: Pick<ReadLogs, "stepsBack">,
): readonly StepBack[] {
  const files = [...stepsBack].filter(([, jumps]) => jumps.length > 0);
  if (files.length === 0) return [];

  const sources = groupSegments(facts, ({ source }) => source);
  return files.flatMap(([file, jumps]) =>
    jumps.flatMap((jump) => {
      const own = sources.get(`${file}\n${jump.host ?? ""}`);
      if (own === undefined) return [];
      const first = own[0];
      const last = own.at(-1) ?? first;
      // This is false for facts that were reversed, as a few around a step back can look newest
      // first.
      const isBetween = !isAfterJump(first.line, jump) && isAfterJump(last.line, jump);
      return isBetween ? [] : { file, line: Math.abs(jump.line), byMs: jump.byMs };
    }),
  );
}

/**
 * One note that covers all steps back, if there are any. Pass `namesFile = false` for a recording.
 */
export function stepsBackNotes(steps: readonly StepBack[], namesFile = true): readonly string[] {
  const [first] = steps;
  if (first === undefined) return [];

  const where = namesFile
    ? `at ${displayText(fileName(first.file), 200)}:${first.line}`
    : "in a log";

  // Lines are sampled, so there may be more than were found.
  const isElsewhere = steps.some(({ file, line }) => file !== first.file || line !== first.line);
  const more = isElsewhere ? " and elsewhere" : "";

  return [
    `The time goes back by ${(first.byMs / 1_000).toFixed(1)} s ${where}${more}, and was not ` +
      "corrected. If a clock was set back, the events after that are misplaced.",
  ];
}
