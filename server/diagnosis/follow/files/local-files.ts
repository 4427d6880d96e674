/** Reads the files of this machine. */
import { type BigIntStats, constants } from "node:fs";
import { type FileHandle, open, readdir, realpath, stat } from "node:fs/promises";
import paths from "node:path";
import { type FileAccess, FileError, type FileStatus } from "./file-access.ts";

const POLL_MS = 50;
/** Files are opened without blocking, so that a named pipe doesn't wait for a writer. */
const READING = constants.O_RDONLY | constants.O_NONBLOCK;

export function localFiles(): FileAccess {
  const pins = new Map<string, FileHandle>();
  let pinCount = 0;

  const statusAt = (path: string): Promise<FileStatus | FileError> =>
    (pins.get(path)?.stat({ bigint: true }) ?? stat(path, { bigint: true })).then(
      statusOf,
      fileErrorOf,
    );

  const read = async (path: string, offset: number, length: number): Promise<Buffer> => {
    const pinned = pins.get(path);
    const file = pinned ?? (await open(path, READING));
    try {
      const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, offset);
      return buffer.subarray(0, bytesRead);
    } finally {
      if (pinned === undefined) await file.close();
    }
  };

  return {
    paths,
    pollMs: POLL_MS,
    async list(folder) {
      const entries = await readdir(folder, { withFileTypes: true }).catch(throwFileError);
      return entries.map((entry) => ({ name: entry.name, isFolder: entry.isDirectory() }));
    },
    stat: (files) => Promise.all(files.map(statusAt)),
    read: (path, offset, length) => read(path, offset, length).catch(throwFileError),
    realPath: (path) => realpath(path).catch(() => undefined),
    async pin(path) {
      const file = await open(path, READING).catch(() => undefined);
      if (file === undefined) return undefined;
      pinCount += 1;
      // No real path contains a NUL, so a pin can't be mistaken for one.
      const pin = `\0${pinCount}`;
      pins.set(pin, file);
      return pin;
    },
    async unpin(pin) {
      const file = pins.get(pin);
      pins.delete(pin);
      await file?.close();
    },
  };
}

function statusOf(stats: BigIntStats): FileStatus {
  const id = `${stats.dev}:${stats.ino}`;
  const kind = stats.isFile() ? "file" : stats.isDirectory() ? "folder" : "other";
  return { kind, id, size: Number(stats.size), stamp: `${id} ${stats.size} ${stats.mtimeNs}` };
}

/** Extracts the cause from an error of Node's, such as `EACCES: permission denied, open 'PATH'`. */
function fileErrorOf(error: unknown): FileError {
  const message = error instanceof Error ? error.message : String(error);
  return new FileError(/^\w+: ([^,]+)/.exec(message)?.[1] ?? message);
}

function throwFileError(error: unknown): never {
  throw fileErrorOf(error);
}
