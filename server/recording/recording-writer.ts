/**
 * Writes each line of a recording immediately, so that a crash loses at most the last line. A `.gz`
 * file is compressed, and a crash loses its last second.
 */
import {
  closeSync,
  constants,
  fstatSync,
  ftruncateSync,
  openSync,
  unlinkSync,
  writeSync,
} from "node:fs";
import { format, parse } from "node:path";
import { Deflate, Z_FINISH, Z_SYNC_FLUSH } from "pako";
import { type Result, displayText, fail, ok } from "#viewer/core/base/index.ts";
import { codeOf } from "./log-files.ts";
import { OWNER_ONLY, restrictToOwner } from "./owner-only.ts";

export interface RecordingSink {
  /** Bytes written so far, in all files. */
  readonly bytes: number;
  /** The paths of all files; empty for stdout. */
  readonly files: readonly string[];
  /** `line` includes its line end. Throws the system's error, such as a full disk. */
  write(line: string): void;
  /**
   * Switches to a new file and returns its path. On stdout it does nothing, and returns undefined.
   */
  startNextFile(): string | undefined;
  /** May throw like `write`, because a compressed file writes its trailer when it is closed. */
  close(): void;
}

const FLUSH_MS = 1_000;

/**
 * An existing file is overwritten only if `overwrite` is set, and keeps its content until the first
 * line is written.
 */
export function openFileSink(path: string, overwrite: boolean): Result<RecordingSink, string> {
  try {
    return ok(new FileSink(path, overwrite));
  } catch (error) {
    return fail(writeFailureText(path, error));
  }
}

export function writeFailureText(path: string, error: unknown): string {
  return `${displayText(path, 200)} can't be written: ${reasonOf(error)}`;
}

class FileSink implements RecordingSink {
  bytes = 0;
  readonly files: string[] = [];
  readonly #path: string;
  readonly #overwrite: boolean;
  #file: OpenFile;
  /** Nothing is written to the current file yet. */
  #isUntouched = true;
  #number = 1;
  #compressed: GzipLines | undefined;
  #timer: NodeJS.Timeout | undefined;
  /** The error of a background flush; the next call throws it. */
  #failure: Error | undefined;

  constructor(path: string, overwrite: boolean) {
    this.#path = path;
    this.#overwrite = overwrite;
    this.#file = openFile(path, overwrite);
    this.files.push(path);
    if (isCompressed(path)) this.#startCompression();
  }

  write(line: string): void {
    if (this.#failure !== undefined) throw this.#failure;
    const data = Buffer.from(line);
    if (this.#compressed === undefined) {
      this.#writeBytes(data);
      return;
    }
    this.#compressed.add(data);
    this.#timer ??= setTimeout(() => this.#flush(), FLUSH_MS);
  }

  #startCompression(): void {
    this.#compressed = new GzipLines((compressed) => this.#writeBytes(compressed));
  }

  #flush(): void {
    this.#timer = undefined;
    try {
      this.#compressed?.flush();
    } catch (error) {
      this.#failure = error instanceof Error ? error : new Error("the reason is unknown");
    }
  }

  #writeBytes(data: Uint8Array): void {
    const { descriptor, isNew } = this.#file;
    // Empty an existing file before the first write, unless it is a device, which can't be
    // truncated.
    if (this.#isUntouched && !isNew && fstatSync(descriptor).isFile()) {
      ftruncateSync(descriptor);
      restrictToOwner(descriptor);
    }
    this.#isUntouched = false;

    for (let place = 0; place < data.length;) {
      const written = writeSync(descriptor, data, place);
      place += written;
      this.bytes += written;
    }
  }

  startNextFile(): string {
    const suffix = isCompressed(this.#path) ? ".gz" : "";
    const { dir, name, ext } = parse(this.#path.slice(0, this.#path.length - suffix.length));
    for (;;) {
      this.#number += 1;
      const path = format({ dir, name: `${name}-${this.#number}`, ext: ext + suffix });
      try {
        const next = openFile(path, this.#overwrite);
        this.close();
        this.#file = next;
        this.#isUntouched = true;
        this.files.push(path);
        if (suffix !== "") this.#startCompression();
        return path;
      } catch (error) {
        if (codeOf(error) !== "EEXIST") throw error;
      }
    }
  }

  close(): void {
    const { descriptor, isNew, path } = this.#file;
    clearTimeout(this.#timer);
    this.#timer = undefined;

    try {
      if (this.#failure !== undefined) throw this.#failure;
      this.#compressed?.end();
    } finally {
      closeSync(descriptor);
      if (isNew && this.#isUntouched) unlinkSync(path);
    }
  }
}

function isCompressed(path: string): boolean {
  return path.toLowerCase().endsWith(".gz");
}

interface OpenFile {
  readonly descriptor: number;
  readonly path: string;
  readonly isNew: boolean;
}

function openFile(path: string, overwrite: boolean): OpenFile {
  try {
    return { descriptor: openSync(path, "wx", OWNER_ONLY), path, isNew: true };
  } catch (error) {
    if (!overwrite || codeOf(error) !== "EEXIST") throw error;
    return { descriptor: openSync(path, constants.O_WRONLY), path, isNew: false };
  }
}

export function createLineSink(out: (line: string) => void): RecordingSink {
  let bytes = 0;
  return {
    get bytes() {
      return bytes;
    },
    files: [],
    write(line) {
      bytes += Buffer.byteLength(line);
      out(line.slice(0, -1));
    },
    startNextFile: () => undefined,
    close: () => {},
  };
}

function reasonOf(error: unknown): string {
  const code = codeOf(error);
  if (code === "EEXIST") return "it exists. Choose another name, or overwrite it with --force.";
  if (code === "ENOENT") return "its folder does not exist. Make that first.";
  if (code === "EACCES") return "this user may not write there. Choose another place.";
  if (code === "EISDIR") return "it is a folder. Name a file in it.";
  return error instanceof Error ? error.message : "the reason is unknown.";
}

/** Compresses lines with gzip so that a file which is never closed can be read up to its last flush. */
class GzipLines {
  readonly #deflate: Deflate;
  #state: "empty" | "buffered" | "flushed" = "empty";

  /** `write` receives the compressed bytes. If it throws, so does the method that called it. */
  constructor(write: (compressed: Uint8Array) => void) {
    this.#deflate = new Deflate({ gzip: true });
    this.#deflate.onData = write;
  }

  add(line: Uint8Array): void {
    this.#deflate.push(line);
    this.#state = "buffered";
  }

  /** Writes everything that was added. */
  flush(): void {
    if (this.#state !== "buffered") return;
    this.#deflate.push(new Uint8Array(), Z_SYNC_FLUSH);
    this.#state = "flushed";
  }

  /** Writes gzip's trailer, unless no line was ever added. */
  end(): void {
    if (this.#state === "empty") return;
    this.#deflate.push(new Uint8Array(), Z_FINISH);
  }
}
