/** Shows logs that have been read, as the page's source. */
import { displayText, instant } from "#viewer/core/base/index.ts";
import type { FileOpenerDeps } from "#workbench/app/files/open/index.ts";
import { inputFromText } from "#workbench/app/files/open/player.ts";
import type { LogsRead, PlayableHistory } from "./reading/read-log-files.ts";
import { withViewerParts } from "./viewer-parts.ts";
import { historyEnd } from "#diagnosis/core/logs/index.ts";
import { readerOf } from "./line-file.ts";
import { instantIn } from "./log-times.ts";
import { type HistoryChoice, type ReadHistory, selectOpenedLogs } from "./opened-logs.ts";
import { openPlayhead } from "#workbench/app/playback/index.ts";

/** Logs that were read. `reading` gives their history for another Raft group or clock. */
export interface OpenLogs extends LogsRead {
  readonly reading: {
    ask(request: { type: "choose"; choice: HistoryChoice }): Promise<PlayableHistory | undefined>;
    close(): void;
  };
}

/**
 * Plays the history of logs, and replays it whenever the user chooses another group or clock. It
 * opens at the end, with the last leader. After a change of clocks it stays at the time in view.
 */
export async function playLogs(
  { store, environment, play, isWanted }: FileOpenerDeps,
  title: string,
  { reading, files, ...first }: OpenLogs,
): Promise<void> {
  const lines = readerOf(files, first.history.objectFiles);
  const show = async (
    { recording, ...read }: ReadHistory & Pick<LogsRead, "recording">,
    choice: HistoryChoice,
    isStillWanted: () => boolean,
  ): Promise<void> => {
    const { session } = store.getState();
    const { history, answer, unread, unreadCount, assumed } = read;
    const before = selectOpenedLogs(store.getState());
    const isSameGroup = before?.lines === lines && before.history.group === history.group;
    const shown = isSameGroup ? session?.unixTimeAt?.(session.playheadTime()) : undefined;
    const { allGroups } = history;
    const overview =
      allGroups && (await import("./groups/index.ts")).overviewOf(history, allGroups);

    const logs = withViewerParts({
      history,
      overview,
      hasOverview: first.history.allGroups !== undefined,
      unread,
      answer,
      unreadCount,
      assumed,
      lines,
      choice,
      reopen,
    });

    await play(title, { ...inputFromText(recording, isStillWanted), logs });
    const at = instantIn(history, shown ?? historyEnd(history));
    openPlayhead(store, environment)?.seek(instant(Math.max(0, at)));
  };

  const reopen = async (choice: HistoryChoice): Promise<void> => {
    const name = store.getState().session?.name;
    const isStillWanted = (): boolean => store.getState().session?.name === name;
    const read = await reading.ask({ type: "choose", choice });
    if (!isStillWanted()) return;
    const { logLine, showLogLine, showError } = store.getState();
    if (read === undefined) {
      return showError(`${displayText(title, 80)} must be opened again to change that.`);
    }

    await show(read, choice, isStillWanted);
    // The files are the same, so the line that was being read stays open.
    if (isShown()) showLogLine(logLine);
  };

  const isShown = (): boolean => store.getState().session?.logs?.identity === lines;
  await show(first, {}, isWanted);
  if (!isShown()) return reading.close();

  const stop = store.subscribe(() => {
    if (isShown()) return;
    // Check again a moment later, since the store briefly has no source while logs are reopened.
    queueMicrotask(() => {
      if (isShown()) return;
      stop();
      reading.close();
    });
  });
}
