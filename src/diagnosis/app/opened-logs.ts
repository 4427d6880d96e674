/** The logs behind an open history: what they say, and their original lines. */
import type { LogHistory, ReadLogs } from "#diagnosis/core/logs/index.ts";
import type { AppState } from "#workbench/app/store/app-store.ts";
import type { LogsAnswer, SessionLogs } from "#workbench/app/store/session-logs.ts";

export interface LogLine {
  /** The line number, counted from 1. */
  readonly line: number;
  readonly text: string;
}

/** The lines `from` to `to` of a file, named as in `LinePlace`. Fewer at the ends of the file. */
export type ReadLines = (file: string, from: number, to: number) => Promise<readonly LogLine[]>;

/** What the user chose: one of many Raft groups, and clocks corrected by hand. */
export interface HistoryChoice {
  /**
   * The group to show. By default all are shown or, failing that, the one with the most elections.
   */
  readonly group?: string | undefined;
  /** How far each member's clock was ahead, in milliseconds, by member name. */
  readonly clocks?: ReadonlyMap<string, number> | undefined;
}

/** What the logs say about one Raft group. */
export interface ReadHistory extends Pick<ReadLogs, "unread" | "unreadCount" | "assumed"> {
  readonly history: LogHistory;
  readonly answer: LogsAnswer;
}

export interface OpenedLogs extends ReadHistory, Omit<SessionLogs, keyof ReadHistory> {
  /** These logs have a view of all groups, whether it is shown or not. */
  readonly hasOverview?: boolean;
  readonly lines: ReadLines;
  readonly choice: HistoryChoice;
  /** Shows the same logs again, with another choice. */
  readonly reopen: (choice: HistoryChoice) => Promise<void>;
}

/** Recovers the full type of a session's logs. This is safe: `withViewerParts` makes them all. */
export function asOpened(logs: SessionLogs): OpenedLogs {
  return logs as OpenedLogs;
}

export function selectOpenedLogs({ session }: AppState): OpenedLogs | undefined {
  return session?.logs && asOpened(session.logs);
}
