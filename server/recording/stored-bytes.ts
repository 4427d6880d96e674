/** Bytes on the disk that can be read again and again: a file, or a temporary copy. */
import {
  closeSync,
  fstatSync,
  mkdtempSync,
  openSync,
  read,
  readSync,
  rmSync,
  writeSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { promisify } from "node:util";

const BLOCK_BYTES = 524_288;
/** Files below this size are read synchronously, which is faster than using the thread pool. */
const SMALL_BYTES = BLOCK_BYTES / 2;
const readLater = promisify(read);

/** A temporary file can't be made or written, which is no fault of the input that it should hold. */
export class TemporaryFileError extends Error {
  constructor(cause: unknown) {
    const reason = cause instanceof Error ? cause.message : "the reason is unknown";
    super(`a temporary file in ${tmpdir()} can't be written (${reason})`, { cause });
  }
}

export class StoredBytes {
  #file: number | undefined;

  constructor(file: number) {
    this.#file = file;
  }

  get size(): number {
    return this.#file === undefined ? 0 : fstatSync(this.#file).size;
  }

  /** Reads the file in blocks from its beginning, and stops if the file is closed. */
  *blocks(blockBytes = BLOCK_BYTES): Generator<Buffer> {
    for (let at = 0; this.#file !== undefined;) {
      const block = Buffer.allocUnsafe(blockBytes);
      const length = readSync(this.#file, block, 0, blockBytes, at);
      if (length === 0) return;
      at += length;
      yield block.subarray(0, length);
    }
  }

  /** Like `blocks`, but reads the next block in the background. `spare` holds buffers to reuse. */
  async *blocksAhead(spare: ArrayBufferLike[]): AsyncGenerator<Buffer> {
    const { size } = this;
    if (size > 0 && size < SMALL_BYTES && this.#file !== undefined) {
      const all = Buffer.allocUnsafeSlow(size);
      const length = readSync(this.#file, all, 0, size, 0);
      // Yield to the event loop, so that signals and timers are handled between small files.
      yield await setImmediate(all.subarray(0, length));
      return;
    }

    let next = this.#blockAt(0, spare.pop());
    try {
      let at = 0;
      for (let block = await next; block.length > 0; block = await next) {
        at += block.length;
        next = this.#blockAt(at, spare.pop());
        // Avoid an unhandled rejection. The error is still thrown when the loop awaits this block.
        next.catch(() => undefined);
        yield block;
      }
    } finally {
      // Wait for the pending read, so that the caller can safely close the file.
      await next.catch(() => undefined);
    }
  }

  async #blockAt(at: number, used: ArrayBufferLike | undefined): Promise<Buffer> {
    if (this.#file === undefined) return Buffer.alloc(0);
    const isUsable = used?.byteLength === BLOCK_BYTES;
    const block = isUsable ? Buffer.from(used) : Buffer.allocUnsafe(BLOCK_BYTES);
    const { bytesRead } = await readLater(this.#file, block, 0, BLOCK_BYTES, at);
    return block.subarray(0, bytesRead);
  }

  /** Appends to a temporary file. Throws a `TemporaryFileError`, as on a full disk. */
  write(data: Uint8Array): void {
    try {
      for (let at = 0; at < data.length && this.#file !== undefined;) {
        at += writeSync(this.#file, data, at);
      }
    } catch (error) {
      throw new TemporaryFileError(error);
    }
  }

  close(): void {
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
  }
}

export function openStored(path: string): StoredBytes {
  return new StoredBytes(openSync(path, "r"));
}

/**
 * Creates a file that only this user can read. Except on Windows, even a crash leaves nothing
 * behind.
 */
export function createTemporary(): StoredBytes {
  try {
    return openTemporary();
  } catch (error) {
    throw new TemporaryFileError(error);
  }
}

function openTemporary(): StoredBytes {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-"));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  const stored = new StoredBytes(openSync(join(folder, "recording"), "wx+", 0o600));

  // An open file stays readable after it is deleted. Windows can't delete it yet, so wait until
  // exit.
  if (process.platform === "win32") {
    process.once("exit", remove);
  } else {
    remove();
  }

  return stored;
}
