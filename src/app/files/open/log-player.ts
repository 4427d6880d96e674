/** Plays the history of logs, and plays it again when the viewer chooses another part of it. */
import { displayText, instant } from "../../../core/base/index.ts";
import { historyEnd } from "../../../core/logs/index.ts";
import { readerOf } from "../../logs/lines/index.ts";
import {
  type HistoryChoice,
  type OpenedLogs,
  type ReadHistory,
  instantIn,
  openedLogsOf,
} from "../../logs/opened/index.ts";
import { openPlayhead } from "../../time/playback/index.ts";
import type { RecordingPlayerDeps } from "./player.ts";
import type { OpenLogs } from "./reading/read-files.ts";
import { type RecordingInput, inputFromText } from "./recording-input.ts";

interface LogPlayerDeps extends Pick<RecordingPlayerDeps, "view" | "environment"> {
  readonly play: (title: string, input: RecordingInput) => Promise<void>;
  readonly isWanted: () => boolean;
}

/** Shows the end: who leads last. With other clocks, it stays at the time in view. */
export async function playLogs(
  { view, environment, play, isWanted }: LogPlayerDeps,
  title: string,
  { histories, files, ...first }: OpenLogs,
): Promise<void> {
  const lines = readerOf(files, first.history.objectFiles);
  const show = async (
    { recording, ...read }: ReadHistory & Pick<OpenLogs, "recording">,
    choice: HistoryChoice,
    isStillWanted: () => boolean,
  ): Promise<void> => {
    const { session } = view.getState();
    const { history, explanations, unread, unreadCount } = read;
    const before = openedLogsOf(session?.name);
    const isSameGroup = before?.lines === lines && before.history.group === history.group;
    const shown = isSameGroup ? session?.unixTimeAt?.(session.playheadTime()) : undefined;
    const logs: OpenedLogs = {
      history,
      explanations,
      unread,
      unreadCount,
      lines,
      choice,
      reopen,
    };
    await play(title, { ...inputFromText(recording, isStillWanted), logs });
    const at = instantIn(history, shown ?? historyEnd(history));
    openPlayhead(view, environment)?.seek(instant(Math.max(0, at)));
  };
  const reopen = async (choice: HistoryChoice): Promise<void> => {
    const name = view.getState().session?.name;
    const isStillWanted = (): boolean => view.getState().session?.name === name;
    const read = await histories.choose(choice);
    if (!isStillWanted()) return;
    if (read !== undefined) return show(read, choice, isStillWanted);
    view.setState({ complaint: `${displayText(title, 80)} must be opened again to change that.` });
  };
  await show(first, {}, isWanted);
  const isShown = (): boolean => openedLogsOf(view.getState().session?.name)?.lines === lines;
  if (!isShown()) return histories.close();
  const stop = view.subscribe(() => {
    if (isShown()) return;
    // Between two sources there is none for a moment.
    queueMicrotask(() => {
      if (isShown()) return;
      stop();
      histories.close();
    });
  });
}
