/** Reads the sample logs, and tells the history of texts. */
import { readFileSync } from "node:fs";
import { reportOfLogs, answerLines, answerOf } from "#diagnosis/core/answer/index.ts";
import { gunzipSync } from "node:zlib";
import {
  type LogHistory,
  LogReader,
  type ReadLogs,
  historyOf,
  wholeHistoryOf,
} from "#diagnosis/core/logs/index.ts";
import { visibleNamesIn } from "./visible-names.ts";

/** The lines of each file, by its name. */
export type LogLines = Readonly<Record<string, readonly string[]>>;

export function sampleLogs(folder: string): LogLines {
  const url = new URL(`../../fixtures/logs/${folder}/`, import.meta.url);
  const linesOf = (name: string): readonly string[] => {
    const bytes = readFileSync(new URL(name, url));
    return (name.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString().trimEnd().split("\n");
  };

  return Object.fromEntries(
    visibleNamesIn(url)
      .toSorted()
      .map((name) => [name, linesOf(name)]),
  );
}

export function changeLines(
  logs: LogLines,
  change: (line: string, file: string) => string | readonly string[],
): LogLines {
  return Object.fromEntries(
    Object.entries(logs).map(([file, lines]) => [
      file,
      lines.flatMap((line) => change(line, file)),
    ]),
  );
}

/** Moves every time of day in a line by whole seconds, within its day. */
export function shifted(line: string, seconds: number): string {
  return line.replaceAll(/(?<=[T ])\d\d:\d\d:\d\d/g, (time) =>
    new Date(Date.parse(`2026-01-05T${time}Z`) + 1_000 * seconds).toISOString().slice(11, 19),
  );
}

export function readLines(logs: LogLines): ReadLogs {
  const reader = new LogReader(2026);
  for (const [name, lines] of Object.entries(logs)) {
    const file = reader.open(name, true);
    file.add(`${lines.join("\n")}\n`);
    file.end();
  }
  return reader.result;
}

export function historyOfLines(logs: LogLines, group?: string): LogHistory {
  return historyOf(readLines(logs), group);
}

/** What `raftglass history` prints of these logs. */
export function terminalTextOf(logs: ReadLogs): string {
  const { headline, lines } = answerLines(answerOf(reportOfLogs(wholeHistoryOf(logs), logs)));
  return [...headline, ...lines].join("\n");
}
