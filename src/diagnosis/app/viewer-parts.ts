/**
 * Extends opened logs with the data and functions that the viewer's cards, lists and timeline need.
 */
import { historyEnd, isUndated } from "#diagnosis/core/logs/index.ts";
import type { SessionLogs } from "#workbench/app/store/session-logs.ts";
import { instantIn, logGapsOf } from "./log-times.ts";
import type { OpenedLogs, ReadHistory } from "./opened-logs.ts";

type ViewerPart = Exclude<keyof SessionLogs, keyof ReadHistory | "overview">;

const loadPanel = () => import("./panel/index.ts");

export function withViewerParts(logs: Omit<OpenedLogs, ViewerPart>): OpenedLogs {
  const { history } = logs;
  return {
    ...logs,
    identity: logs.lines,
    gaps: logGapsOf(logs).flatMap(({ member: uuid, parts }) =>
      parts.map((part) => ({ ...part, uuid })),
    ),
    isUndated: isUndated(historyEnd(history)),
    instantOf: (at) => instantIn(history, at),
    showLineOf: async (actions, fact) => (await loadPanel()).showLineOf(actions, history, fact),
    showQuote: async (actions, quote) => (await loadPanel()).showQuote(actions, history, quote),
  };
}
