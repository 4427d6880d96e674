/** Writes the report of `raftglass history --markdown` for the open source. Loaded on demand. */
import {
  RecordingHistory,
  type Report,
  reportOfLogs,
  reportOfRecording,
  answerMarkdown,
  answerOf,
  answerWithoutQuotes,
} from "#diagnosis/core/answer/index.ts";
import { readRecording } from "#workbench/core/stream/recording/index.ts";
import type { SessionLogs } from "#workbench/app/store/session-logs.ts";
import { asOpened } from "./opened-logs.ts";

export function markdownOfLogs(shown: SessionLogs, keepsTexts: boolean): string {
  const logs = asOpened(shown);
  return markdownOf(reportOfLogs(logs.history, logs), keepsTexts);
}

export function markdownOfRecording(text: string, keepsTexts: boolean): string {
  const recording = new RecordingHistory();
  for (const entry of readRecording(text)) recording.add(entry);
  return markdownOf(reportOfRecording(recording), keepsTexts);
}

function markdownOf(report: Report, keepsTexts: boolean): string {
  const answer = keepsTexts ? answerOf(report) : answerWithoutQuotes(report);
  return `${[...answerMarkdown(answer, "Raftglass")].join("\n")}\n`;
}
