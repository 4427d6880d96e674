/** The few operations that following needs from a file system, on this machine or on another. */
import type { posix } from "node:path";

export interface FileStatus {
  readonly kind: "file" | "folder" | "other";
  /** Identifies the file, even after a rename. A later file may reuse the id. */
  readonly id: string;
  readonly size: number;
  /** A value that changes when the file is written, but not when it is renamed. */
  readonly stamp: string;
}

interface FolderEntry {
  readonly name: string;
  /** False for a link to a folder, since following links could loop. */
  readonly isFolder: boolean;
}

/** Any error other than a `FileError` means that the whole file system is unreachable. */
export interface FileAccess {
  readonly paths: typeof posix;
  /** The polling interval. */
  readonly pollMs: number;
  list(folder: string): Promise<readonly FolderEntry[]>;
  /** The status of each path, after following links. */
  stat(paths: readonly string[]): Promise<readonly (FileStatus | FileError)[]>;
  /** Returns fewer bytes only at the end of the file. */
  read(path: string, offset: number, length: number): Promise<Buffer>;
  /** Resolves links. Undefined if the path leads nowhere. */
  realPath(path: string): Promise<string | undefined>;
  /** Keeps a file open. The result works as its path even after the file is moved or deleted. */
  pin?(path: string): Promise<string | undefined>;
  unpin?(pin: string): Promise<void>;
}

/** One file or folder can't be read. The message is the cause: `permission denied`. */
export class FileError extends Error {
  readonly isMissing: boolean;

  /** `cause` is the operating system's error text. */
  constructor(cause: string) {
    super(cause.charAt(0).toLowerCase() + cause.slice(1));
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
