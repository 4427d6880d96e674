/** The answer to a few lines in one file. */
import { reportOfLogs, answerOf } from "#diagnosis/core/answer/index.ts";
import { LogReader, historyOf } from "#diagnosis/core/logs/index.ts";

export function answerTo(...lines: readonly string[]) {
  const reader = new LogReader(2026);
  const file = reader.open("log.txt");
  file.add(`${lines.join("\n")}\n`);
  file.end();
  reader.takeUndated();
  const answer = answerOf(reportOfLogs(historyOf(reader.result), reader.result));

  return {
    ...answer,
    states: Object.fromEntries(answer.members.map(({ name, state }) => [name, state])),
    kinds: answer.problems.map(({ kind, members }) => [kind, ...members].join(" ")),
  };
}
