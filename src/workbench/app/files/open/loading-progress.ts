/** Shows the progress of a recording that is being loaded, and lets the viewer stop it. */
import type { BrowserEnvironment } from "#viewer/app/socket/index.ts";
import type { LoadingState, AppStore } from "../../store/index.ts";

const UPDATE_MS = 200;

export interface LoadingTask {
  /** Aborted when the viewer stops loading, or loads something else. */
  readonly signal: AbortSignal;
  totalBytes: number | undefined;
  readonly addBytes: (length: number) => void;
  /** Notes that the first part of the recording is now shown on the page. */
  markFirstPart(): void;
  /** Removes the progress bar. Calling it twice is harmless. */
  end(): void;
}

/**
 * Starts showing the progress of a recording that is being loaded. If an earlier one is still
 * loading and nothing of it is shown yet, that one is stopped.
 */
export function startLoading(
  store: AppStore,
  clock: Pick<BrowserEnvironment, "timer">,
  title: string,
): LoadingTask {
  const before = store.getState().loading;
  if (before?.hasFirstPart === false) before.stop();
  const control = new AbortController();
  let loadedBytes = 0;
  let totalBytes: number | undefined;
  let isDue = true;
  let published: LoadingState | undefined;
  let isOver = false;
  let hasFirstPart = false;

  const show = (): void => {
    const now = store.getState().loading;
    // Show nothing if loading is over, or if a newer recording has taken over the progress bar.
    if (isOver || (published !== undefined && now !== undefined && now !== published)) return;
    published = { title, loadedBytes, totalBytes, hasFirstPart, stop };
    store.getState().showLoading(published);
  };

  const showSoon = (): void => {
    if (!isDue) return;
    isDue = false;
    clock.timer(UPDATE_MS, () => {
      isDue = true;
      show();
    });
  };

  const addBytes = (length: number): void => {
    loadedBytes += length;
    showSoon();
  };

  const end = (): void => {
    if (isOver) return;
    isOver = true;
    if (store.getState().loading === published) store.getState().endLoading();
  };

  const stop = (): void => {
    end();
    control.abort();
  };

  const task: LoadingTask = {
    signal: control.signal,
    get totalBytes() {
      return totalBytes;
    },
    set totalBytes(bytes) {
      totalBytes = bytes;
      show();
    },
    addBytes,
    markFirstPart() {
      hasFirstPart = true;
      show();
    },
    end,
  };

  store.getState().dismissError();
  show();
  return task;
}
