/**
 * The steps back in a log's time that were not corrected. The clock may have been set back there,
 * or older lines may follow newer ones: the answer says so, as it can't tell.
 */
import { displayText } from "../../../../../core/base/index.ts";
import type { LinePlace, LoggedFact, ReadLogs } from "../../read/log-reader.ts";
import { groupSegments } from "../../read/records/segments.ts";
import { fileName } from "../../read/unread-lines.ts";
import { isAfterJump } from "../../read/clock-watch.ts";

/** The place is that of the first line after it. */
export interface StepBack extends LinePlace {
  readonly byMs: number;
}

/** Those that are not between two facts of a source. `clockRunsOf` judges the others. */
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
      // A few facts around a step back look newest first, and have been turned.
      const isBetween = !isAfterJump(first.line, jump) && isAfterJump(last.line, jump);
      return isBetween ? [] : { file, line: Math.abs(jump.line), byMs: jump.byMs };
    }),
  );
}

/** None, or one for all. Without `namesFile` it is fit for a recording. */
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
