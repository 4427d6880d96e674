/** Opens files of any kind: a recording plays, and logs become a history. */
import { displayText } from "#viewer/core/base/index.ts";
import type { FileOpenerDeps } from "#workbench/app/files/open/index.ts";
import { startLoading } from "#workbench/app/files/open/loading-progress.ts";
import { playLogs } from "#diagnosis/app/play-logs.ts";
import type { OpenedFile } from "#workbench/app/store/index.ts";
import { readFiles } from "./read-files.ts";

/** Opens the files as one source. If that fails, `AppState.errorMessage` says why. */
export async function openFiles(
  { store, environment, play, isWanted }: FileOpenerDeps,
  title: string,
  given: readonly OpenedFile[],
): Promise<void> {
  const files = withOwnNames(given);
  const loading = startLoading(store, environment, title);
  loading.totalBytes = files.reduce((sum, { data }) => sum + data.size, 0);
  const read = await readFiles(files, loading);
  if (read?.type === "recording") return play(title, { ...read, loading, isWanted });

  const isStopped = loading.signal.aborted;
  loading.end();
  if (read?.type === "logs" && (isStopped || !isWanted())) read.reading.close();
  if (read === undefined || isStopped || !isWanted()) return;
  if (read.type === "refused") return store.getState().showError(read.sentence);

  const { notes } = read;
  await playLogs({ store, environment, play, isWanted }, title, read);
  if (notes.length > 0) store.getState().showError(`${displayText(title, 80)}: ${notes.join(" ")}`);
}

/** Numbers files that have the same name, which would be mistaken for one member's log. */
function withOwnNames(files: readonly OpenedFile[]): readonly OpenedFile[] {
  const counts = new Map<string, number>();
  return files.map(({ name, ...file }) => {
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return { ...file, name: count === 1 ? name : `${name} (${count})` };
  });
}
