/** Opens files of any kind: a recording plays, and logs become a history. */
import { displayText } from "../../../core/base/index.ts";
import { startLoading } from "./loading-progress.ts";
import { playLogs } from "./log-player.ts";
import type { RecordingPlayerDeps } from "./player.ts";
import type { OpenedFile } from "../../store/index.ts";
import { readFiles } from "./reading/read-files.ts";
import type { RecordingInput } from "./recording-input.ts";
import { StoredRecording } from "./stored-recordings.ts";

export interface FileOpenerDeps extends Pick<RecordingPlayerDeps, "view" | "environment"> {
  readonly play: (title: string, input: RecordingInput) => Promise<void>;
  /** False once the viewer has opened something else. */
  readonly isWanted: () => boolean;
}

/** They belong together. What they can't be is said in `View.complaint`. */
export async function openFiles(
  { view, environment, play, isWanted }: FileOpenerDeps,
  title: string,
  given: readonly OpenedFile[],
): Promise<void> {
  const files = withOwnNames(given);
  const loading = startLoading(view, environment, title);
  loading.totalBytes = files.reduce((sum, { data }) => sum + data.size, 0);
  const stored = new StoredRecording(() => files);
  const read = await readFiles(files, stored, loading);
  if (read?.type === "recording") {
    const { entries } = read;
    loading.signal.addEventListener("abort", () => entries.stop());
    return play(title, { entries, stored, loading, isWanted });
  }
  const isStopped = loading.signal.aborted;
  loading.end();
  if (read?.type === "logs" && (isStopped || !isWanted())) read.histories.close();
  if (read === undefined || isStopped || !isWanted()) return;
  if (read.type === "refused") return view.setState({ complaint: read.sentence });
  const { notes } = read;
  await playLogs({ view, environment, play, isWanted }, title, read);
  if (notes.length > 0)
    view.setState({ complaint: `${displayText(title, 80)}: ${notes.join(" ")}` });
}

/** Files of one name would be taken for one member's. */
function withOwnNames(files: readonly OpenedFile[]): readonly OpenedFile[] {
  const counts = new Map<string, number>();
  return files.map(({ name, data }) => {
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return { name: count === 1 ? name : `${name} (${count})`, data };
  });
}
