/** Helpers for saving files, used by both the share panel and the classroom's share dialog. */
import { download, mayHoldBackFiles } from "../capture/file-output.ts";
import type { PlaybackControls, RunRecording } from "../store/index.ts";
import { shareText } from "./export.text.ts";
import { type LoadPageFile, readPageFile } from "./page-file.ts";
import type { JobControl } from "./use-job.ts";

/**
 * Downloads a file, and returns the notice to show. The notice doesn't say "Saved" if the browser
 * may have blocked the download.
 */
export function saveFile(name: string, content: string | Blob, type: string): string {
  const file = typeof content === "string" ? new Blob([content], { type }) : content;
  download(name, file);
  return mayHoldBackFiles() ? shareText.mayBeHeld(name) : shareText.saved(name, file.size);
}

/** Loads the page's own files: from its server, or from itself if it is a single file. */
export function pageFileLoader(signal: AbortSignal): LoadPageFile {
  return async (path) => {
    const own = readPageFile(document, path);
    if (own !== undefined) return own;
    const response = await fetch(path, { signal }).catch(() => undefined);
    if (response?.ok !== true) throw new Error(shareText.replay.noAnswer(path));
    return response.text();
  };
}

/**
 * Turns a simulation's run into a recording. Resolves with undefined if the viewer stops the job.
 */
export function recordedRun(
  controls: PlaybackControls,
  { signal, onProgress }: JobControl,
): Promise<RunRecording | undefined> {
  return new Promise((resolve, reject) => {
    const close = controls.record((event) => {
      if (event.type === "done") {
        resolve(event.outcome);
      } else if (event.type === "failed") {
        reject(new Error(event.sentence));
      } else {
        onProgress(event.progress);
      }
    });

    signal.addEventListener("abort", () => {
      close();
      resolve(undefined);
    });
  });
}
