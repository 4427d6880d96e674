import type { EntrySource } from "#workbench/app/files/reading/entry-reader.ts";
import type { RecordingEntry } from "#workbench/core/stream/recording/index.ts";

/** Reads a recording's entries to the end. */
export async function allEntries(entries: EntrySource): Promise<readonly RecordingEntry[]> {
  const read: RecordingEntry[] = [];
  while (!entries.isOver) {
    const entry = entries.next();
    if (entry !== undefined) {
      read.push(entry);
    } else if (!entries.isOver) {
      await entries.loadMore();
    }
  }

  return read;
}
