/** Lets cards and lists choose a log line, which the panel of log lines then shows. */
import { moveFocus } from "#viewer/app/input/focus.ts";
import type { LinePlace, LogHistory } from "#diagnosis/core/logs/index.ts";
import { START, instant } from "#viewer/core/base/index.ts";
import type { Evidence } from "#viewer/core/protocol/index.ts";
import type { LogLineActions, ShownFact } from "#workbench/app/store/session-logs.ts";
import { type TimedLine, lineOf } from "../raft-lines.ts";

/** Opens the log panel at the line behind a message or a change of role. */
export function showLineOf(actions: LogLineActions, history: LogHistory, fact: ShownFact): void {
  openLine(actions, lineOf(history, fact));
}

export function showQuote(actions: LogLineActions, history: LogHistory, quote?: Evidence): void {
  const { file = "", line, at } = quote ?? {};
  const member = history.members.find(({ files }) => files.includes(file))?.name;
  const isKnown = member !== undefined && line !== undefined && at !== undefined;
  openLine(actions, isKnown ? { file, line, at: instant(at), member } : undefined);
}

export function openLine(actions: LogLineActions, line: TimedLine | undefined): void {
  if (line !== undefined) chooseLine(actions, line);
  // The button that opened the panel disappears, so the focus moves to its tab.
  moveFocus(document.querySelector<HTMLElement>('[data-tab="logs"]'));
  actions.setTab("logs");
}

/** Shows a line, the lines around it, and its time. */
export function chooseLine(actions: LogLineActions, line: TimedLine): void {
  actions.showLogLine(line);
  actions.seek(instant(Math.max(START, line.at)));
}

export function isSameLine(a: LinePlace | undefined, b: LinePlace | undefined): boolean {
  return a !== undefined && a.file === b?.file && a.line === b.line;
}
