/** The few operations that following needs from a file system, on this machine or on another. */
import type { PlatformPath } from "node:path";
import { pipeline } from "node:stream";
import { constants, createGunzip } from "node:zlib";
import { binaryRefusal, encodingOf, isArchive } from "../../../../src/core/inputs/index.ts";

export interface FileStatus {
  readonly kind: "file" | "folder" | "other";
  /** Survives a rename. A later file may get the same one. */
  readonly id: string;
  readonly size: number;
  /** Survives a rename, and changes when the file is written. */
  readonly stamp: string;
}

interface FolderEntry {
  readonly name: string;
  /** False for a link to a folder, which could lead in a circle. */
  readonly isFolder: boolean;
}

/** Any error other than a `FileError` means that the whole file system is unreachable. */
export interface FileAccess {
  readonly paths: PlatformPath;
  /** The polling interval. */
  readonly pollMs: number;
  list(folder: string): Promise<readonly FolderEntry[]>;
  /** Follows links. */
  stat(paths: readonly string[]): Promise<readonly (FileStatus | FileError)[]>;
  /** Returns fewer bytes only at the end of the file. */
  read(path: string, offset: number, length: number): Promise<Buffer>;
  /** Undefined if the path leads nowhere. */
  realPath(path: string): Promise<string | undefined>;
  /** Keeps a file open. The result works as its path even after the file is moved or deleted. */
  pin?(path: string): Promise<string | undefined>;
  unpin?(pin: string): Promise<void>;
}

/** One file or folder can't be read. The message is the cause: `permission denied`. */
export class FileError extends Error {
  readonly isMissing: boolean;

  /** `cause`: in the operating system's words. */
  constructor(cause: string) {
    super(cause.toLowerCase());
    this.isMissing = /^no such file/i.test(cause);
  }
}

/** Returns a `FileError` instead of throwing it. */
export function orFileError<T>(operation: Promise<T>): Promise<T | FileError> {
  return operation.catch((error: unknown) => {
    if (error instanceof FileError) return error;
    throw error;
  });
}

export function stampOf(status: FileStatus | FileError | undefined): string | undefined {
  return status instanceof FileError ? undefined : status?.stamp;
}

// Reads a file's content at any offset, decompressed if the file is gzip.

/** Returns fewer bytes only at the end. */
export type ReadAt = (offset: number, length: number) => Promise<Buffer>;

interface FileContent {
  /** The first `HEAD_BYTES`. */
  readonly head: Buffer;
  readonly read: ReadAt;
}

export const HEAD_BYTES = 4_096;
export const BLOCK_BYTES = 262_144;
const GZIP_MARK = Buffer.of(0x1f, 0x8b);

export async function contentOf(files: FileAccess, path: string): Promise<FileContent> {
  const raw: ReadAt = (offset, length) => files.read(path, offset, length);
  const head = await raw(0, HEAD_BYTES);
  if (!head.subarray(0, GZIP_MARK.length).equals(GZIP_MARK)) return { head, read: raw };
  const read = decompressing(async (offset, length) => {
    const bytes = await raw(offset, length);
    // Rotation may have given the name to another file.
    if ((await raw(0, head.length)).equals(head)) return bytes;
    throw new FileError("No such file any more");
  });
  return { head: await read(0, HEAD_BYTES), read };
}

export function isBinary(head: Buffer): boolean {
  if (isArchive(head)) return true;
  const isHole = head[0] === 0 && head[1] === 0;
  const text = isHole ? head.filter((byte) => byte !== 0) : head;
  return text.length > 0 && encodingOf(text) === "utf-8" && binaryRefusal(text) !== undefined;
}

/** Reading forwards costs one pass; each step back begins another. */
function decompressing(raw: ReadAt): ReadAt {
  let pieces: AsyncIterator<Buffer> | undefined;
  let start = 0;
  let held = Buffer.alloc(0);
  return async (offset, length) => {
    if (pieces === undefined || offset < start) {
      pieces = gunzipped(raw);
      start = 0;
      held = Buffer.alloc(0);
    }
    for (;;) {
      const skipped = Math.min(offset - start, held.length);
      start += skipped;
      held = held.subarray(skipped);
      if (held.length >= length) return held.subarray(0, length);
      const next = await pieces.next();
      if (next.done === true) return held;
      held = Buffer.concat([held, next.value]);
    }
  };
}

async function* gunzipped(raw: ReadAt): AsyncGenerator<Buffer> {
  // A file that is still being compressed is no error.
  const gunzip = createGunzip({ finishFlush: constants.Z_SYNC_FLUSH, chunkSize: BLOCK_BYTES });
  try {
    yield* pipeline(blocksOf(raw), gunzip, () => {});
  } catch (error) {
    const isDamaged = error instanceof Error && "errno" in error;
    throw isDamaged ? new FileError("Corrupt gzip data") : error;
  }
}

async function* blocksOf(raw: ReadAt): AsyncGenerator<Buffer> {
  for (let offset = 0; ; offset += BLOCK_BYTES) {
    const block = await raw(offset, BLOCK_BYTES);
    yield block;
    if (block.length < BLOCK_BYTES) return;
  }
}
