/** Writes the report of `raftglass history --markdown` for the open source. Loaded on demand. */
import { LOG_LINE_REDACTION } from "../../app/share/log-lines.ts";
import { rewriteJson } from "../../core/base/index.ts";
import {
  type Answer,
  RecordingHistory,
  reportOfLogs,
  reportOfRecording,
  answerMarkdown,
  answerOf,
} from "../core/answer/index.ts";
import { readRecording } from "../../core/stream/recording/index.ts";
import type { SessionLogs } from "../../app/store/session-logs.ts";
import { asOpened } from "./opened-logs.ts";

export function markdownOfLogs(shown: SessionLogs, hasLines: boolean): string {
  const logs = asOpened(shown);
  if (hasLines) return markdownOf(answerOf(reportOfLogs(logs.history, logs)));
  const unread = rewriteJson(logs.unread, LOG_LINE_REDACTION);
  const answer = answerOf(reportOfLogs(logs.history, { ...logs, unread }));
  const { status, problems, unexplained, members, history } = answer;
  const quoting = { status, problems, unexplained, members, history };
  return markdownOf({ ...answer, ...rewriteJson(quoting, LOG_LINE_REDACTION) });
}

export function markdownOfRecording(text: string): string {
  const recording = new RecordingHistory();
  for (const entry of readRecording(text)) recording.add(entry);
  return markdownOf(answerOf(reportOfRecording(recording)));
}

function markdownOf(answer: Answer): string {
  return `${[...answerMarkdown(answer, "Raftglass")].join("\n")}\n`;
}
