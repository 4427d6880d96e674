/**
 * Runs the commands of the playback controls in order. The playback code is loaded on first use.
 * Commands given meanwhile wait for it, so that they act on the past instead of the live view.
 */
import type { SourceName, AppStore } from "../../store/index.ts";
import { timeText } from "../time.text.ts";

/** Runs a command at once, or once the promise of the one before has settled. */
export type Enqueue = (run: () => unknown) => void;

/** The most commands that can wait. When the queue is full, a new command replaces the last one. */
const MAX_WAITING = 32;

interface QueuedCommand {
  /** The source that was open when the command was given. Opening another one drops the command. */
  readonly source: SourceName | undefined;
  readonly run: () => unknown;
}

export function createCommandQueue(store: AppStore): Enqueue {
  let waiting: QueuedCommand[] = [];
  let isRunning = false;
  const openSource = () => store.getState().session?.name;
  const isCurrent = ({ source }: QueuedCommand): boolean => source === openSource();
  const runAll = async (first: QueuedCommand): Promise<void> => {
    isRunning = true;
    for (let next: QueuedCommand | undefined = first; next !== undefined; next = waiting.shift()) {
      const { source } = next;
      if (!isCurrent(next)) continue;
      try {
        await next.run();
      } catch {
        if (isCurrent(next)) store.getState().showError(timeText.pastUnavailable);
        // Drop this source's waiting commands too: they need the playback code, which failed to
        // load.
        waiting = waiting.filter((command) => command.source !== source);
      }
    }
    isRunning = false;
  };
  return (run) => {
    const source = openSource();
    if (isRunning) {
      waiting = waiting.filter(isCurrent);
      waiting[Math.min(waiting.length, MAX_WAITING - 1)] = { source, run };
      return;
    }
    const result = run();
    if (result instanceof Promise) void runAll({ source, run: () => result });
  };
}
