/** Says how far the files are read, and lets the user stop between two parts of one. */
import { setImmediate } from "node:timers/promises";
import { countOf } from "../../src/core/base/index.ts";
import { recordingName } from "./log-files.ts";
import type { FileOptions, InputSource } from "./open-files.ts";

export function trackProgress(files: readonly InputSource[], { progress, stop }: FileOptions) {
  const furthest = new Map<string, number>();
  const all = megabytes(files.reduce((sum, { size = 0 }) => sum + size, 0));
  const what =
    files.length > 1 ? countOf(files.length, "file") : recordingName(files[0]?.file ?? "");
  let [bytes, unpacked] = [0, 0];
  const show = (): void => {
    const more = unpacked === 0 ? "" : `, ${megabytes(unpacked)} MB unpacked`;
    progress?.(`Reading ${what}: ${megabytes(bytes)} of ${all} MB${more}`);
  };
  return {
    /** A file is read up to that byte. Its beginning is read more than once. */
    onRead: (name: string, read: number) => {
      const before = furthest.get(name) ?? 0;
      furthest.set(name, Math.max(before, read));
      bytes += Math.max(0, read - before);
      show();
    },
    onUnpacked: async (length: number) => {
      unpacked += length;
      show();
      // Signals and the messages of other threads arrive only now.
      await setImmediate();
      stop?.throwIfAborted();
    },
  };
}

function megabytes(bytes: number): number {
  return Math.round(bytes / 1e6);
}
