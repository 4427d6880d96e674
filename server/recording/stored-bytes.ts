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

const BLOCK_BYTES = 1_048_576;
/** After so much, blocks that are read ahead are this large: each costs more than its lines do. */
const LARGE_BYTES = 4 * BLOCK_BYTES;
/** For a smaller file, asking another thread takes longer than reading it. */
const SMALL_BYTES = BLOCK_BYTES / 4;
const readLater = promisify(read);

/** An open file. */
export class StoredBytes {
  #file: number | undefined;

  constructor(file: number) {
    this.#file = file;
  }

  get size(): number {
    return this.#file === undefined ? 0 : fstatSync(this.#file).size;
  }

  /** Everything from the beginning; nothing once it is closed. */
  *blocks(blockBytes = BLOCK_BYTES): Generator<Buffer> {
    for (let at = 0; this.#file !== undefined;) {
      const block = Buffer.allocUnsafe(blockBytes);
      const length = readSync(this.#file, block, 0, blockBytes, at);
      if (length === 0) return;
      at += length;
      yield block.subarray(0, length);
    }
  }

  /** The same, while another thread reads the next block. `spare`: memory to read into. */
  async *blocksAhead(spare: ArrayBufferLike[]): AsyncGenerator<Buffer> {
    const { size } = this;
    if (size > 0 && size < SMALL_BYTES && this.#file !== undefined) {
      const all = Buffer.allocUnsafeSlow(size);
      const length = readSync(this.#file, all, 0, size, 0);
      // Signals and timers get their turn between the files of a folder.
      yield await setImmediate(all.subarray(0, length));
      return;
    }
    let next = this.#blockAt(0, spare.pop());
    try {
      let at = 0;
      for (let block = await next; block.length > 0; block = await next) {
        at += block.length;
        next = this.#blockAt(at, spare.pop());
        // Its error is thrown when its turn comes.
        next.catch(() => undefined);
        yield block;
      }
    } finally {
      // The file may be closed only after that.
      await next.catch(() => undefined);
    }
  }

  async #blockAt(at: number, used: ArrayBufferLike | undefined): Promise<Buffer> {
    if (this.#file === undefined) return Buffer.alloc(0);
    const length = at < LARGE_BYTES ? BLOCK_BYTES : LARGE_BYTES;
    const block = used?.byteLength === length ? Buffer.from(used) : Buffer.allocUnsafe(length);
    const { bytesRead } = await readLater(this.#file, block, 0, length, at);
    return block.subarray(0, bytesRead);
  }

  /** Throws the system's error, such as a full disk. */
  write(data: Uint8Array): void {
    for (let at = 0; at < data.length && this.#file !== undefined;)
      at += writeSync(this.#file, data, at);
  }

  close(): void {
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
  }
}

export function openStored(path: string): StoredBytes {
  return new StoredBytes(openSync(path, "r"));
}

/** Only this user can read it, and a crash leaves nothing behind, except on Windows. */
export function createTemporary(): StoredBytes {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-"));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  const stored = new StoredBytes(openSync(join(folder, "recording"), "wx+", 0o600));
  // The file stays readable without a name. Windows refuses that while it is open.
  if (process.platform === "win32") process.once("exit", remove);
  else remove();
  return stored;
}
