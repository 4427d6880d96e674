/** Opened logs, for tests. */
import { withViewerParts } from "#diagnosis/app/viewer-parts.ts";
import { reportOfLogs, answerOf } from "#diagnosis/core/answer/index.ts";
import { LogReader, historyOf } from "#diagnosis/core/logs/index.ts";
import type { HistoryChoice, OpenedLogs } from "#diagnosis/app/opened-logs.ts";
import { readerOf } from "#diagnosis/app/line-file.ts";

/** `files`: their texts, by their names. */
export function openTexts(
  files: Readonly<Record<string, string>>,
  choice: HistoryChoice = {},
): OpenedLogs {
  const reader = new LogReader(2026);
  for (const [name, text] of Object.entries(files)) {
    const file = reader.open(name);
    file.add(text);
    file.end();
  }

  const logs = reader.result;
  const history = historyOf(logs, choice.group, choice.clocks);
  const blobs = Object.entries(files).map(([name, text]) => ({ name, data: new Blob([text]) }));
  const { unread, unreadCount, assumed } = logs;
  const lines = readerOf(blobs);
  const reopen = (): Promise<void> => Promise.resolve();
  const answer = answerOf(reportOfLogs(history, logs));

  return withViewerParts({ history, answer, unread, unreadCount, assumed, lines, choice, reopen });
}

/** A line of etcd 3.5; `at`: seconds after 10:00. */
export function etcdLine(at: number, message: string): string {
  const ts = new Date(Date.UTC(2026, 0, 5, 10) + at * 1_000).toISOString();
  return `${JSON.stringify({ level: "info", ts, logger: "raft", msg: message })}\n`;
}
