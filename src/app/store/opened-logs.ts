/** The logs behind an open history: what they say, and their original lines. */
import type { Answer } from "../../core/answer/index.ts";
import type { Instant } from "../../core/base/index.ts";
import type { LogHistory, ReadLogs } from "../../core/logs/index.ts";
import type { TimelineGroups } from "../../core/picture/timeline/index.ts";
import type { StatusLine } from "./status-line.ts";
import type { AppState } from "./app-store.ts";

export interface LogLine {
  /** From 1 on, as `LinePlace` counts. */
  readonly line: number;
  readonly text: string;
}

/** The lines `from` to `to` of a file, named as in `LinePlace`. Fewer at the ends of the file. */
export type ReadLines = (file: string, from: number, to: number) => Promise<readonly LogLine[]>;

/** What the viewer chose: one of many Raft groups, and clocks corrected by hand. */
export interface HistoryChoice {
  /** Absent for all groups, or where there is no view of all, for the one with most elections. */
  readonly group?: string | undefined;
  /** How far each member's clock was ahead, in milliseconds, by its name. */
  readonly clocks?: ReadonlyMap<string, number> | undefined;
}

/** What the logs say about one Raft group. */
export interface ReadHistory extends Pick<ReadLogs, "unread" | "unreadCount" | "assumed"> {
  readonly history: LogHistory;
  /** The parts of the terminal's answer that need the lines, and so are in no recording. */
  readonly answer: Pick<Answer, "status" | "members" | "unexplained">;
}

/** For a history of all Raft groups. `logs/groups` makes it, and is loaded only then. */
export interface GroupsOverview {
  readonly statusLine: (line: StatusLine, state: AppState, now: Instant) => StatusLine;
  readonly timeline: TimelineGroups;
}

export interface OpenedLogs extends ReadHistory {
  readonly overview?: GroupsOverview | undefined;
  /** These logs have a view of all groups, whether it is shown or not. */
  readonly hasOverview?: boolean;
  readonly lines: ReadLines;
  readonly choice: HistoryChoice;
  /** Shows the same logs again, with another choice. */
  readonly reopen: (choice: HistoryChoice) => Promise<void>;
}

/** Logs that don't show a healthy cluster get the first card, even without a known problem. */
export function needsAnswer(logs: OpenedLogs | undefined): logs is OpenedLogs {
  return logs !== undefined && logs.answer.status.state !== "healthy";
}
