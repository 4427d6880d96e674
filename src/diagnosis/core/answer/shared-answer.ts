/** The answer for a report that others will read: it says where the lines are, but quotes none. */
import {
  problemWithoutQuotes,
  statusWithoutQuotes,
  warningWithoutText,
  withoutQuotes,
} from "#workbench/core/stream/sharing/index.ts";
import { type Answer, answerOf } from "./answer.ts";
import type { Unexplained } from "./parts/unexplained.ts";
import type { Report } from "./report.ts";

export function answerWithoutQuotes(report: Report): Answer {
  const { problems, elections, notes, keptStatus, unreadQuote } = report;
  const shareNote = (note: string): string =>
    unreadQuote && note.endsWith(unreadQuote)
      ? `${note.slice(0, -unreadQuote.length)}.`
      : withoutQuotes(note);

  // The other sentences are made from these, and so have no quotes either.
  const answer = answerOf({
    ...report,
    problems: problems.map(problemWithoutQuotes),
    elections: elections.map((each) => ({ ...each, reason: withoutQuotes(each.reason) })),
    notes: notes.map(shareNote),
    ...(keptStatus && { keptStatus: statusWithoutQuotes(keptStatus) }),
  });

  return {
    ...answer,
    status: statusWithoutQuotes(answer.status),
    unexplained: answer.unexplained && unexplainedWithoutQuotes(answer.unexplained),
  };
}

export function unexplainedWithoutQuotes(unexplained: Unexplained): Unexplained {
  return { ...unexplained, warnings: unexplained.warnings.map(warningWithoutText) };
}
