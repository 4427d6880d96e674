/** Packs lines with gzip so that a file which is never closed can be read up to its last flush. */
import { Deflate, Z_FINISH, Z_SYNC_FLUSH } from "pako";
import { GROWTH_CHECKED_BYTES, GROWTH_LIMIT } from "../../src/core/inputs/index.ts";

/** A stored block without content (RFC 1951, section 3.2.4). It may follow any flush. */
const EMPTY_BLOCK = Uint8Array.of(0, 0, 0, 0xff, 0xff);

export class GzipLines {
  readonly #deflate: Deflate;
  readonly #write: (packed: Uint8Array) => void;
  #hasWaiting = false;
  #isEmpty = true;
  #unpackedBytes = 0;
  #packedBytes = 0;

  /** Like all methods, `write` may throw the system's error. */
  constructor(write: (packed: Uint8Array) => void) {
    this.#write = (packed) => {
      this.#packedBytes += packed.length;
      write(packed);
    };
    this.#deflate = new Deflate({ gzip: true });
    this.#deflate.onData = (packed) => this.#write(packed);
  }

  add(line: Uint8Array): void {
    this.#unpackedBytes += line.length;
    if (this.#unpackedBytes >= Math.max(GROWTH_CHECKED_BYTES, this.#packedBytes * GROWTH_LIMIT)) {
      this.#pad();
    }
    this.#deflate.push(line);
    this.#hasWaiting = true;
    this.#isEmpty = false;
  }

  /** Readers refuse a file that grows too much when it is unpacked: this makes it longer. */
  #pad(): void {
    // The first flush writes the header.
    this.#hasWaiting ||= this.#isEmpty;
    this.flush();
    const missing = (this.#unpackedBytes + GROWTH_CHECKED_BYTES) / GROWTH_LIMIT - this.#packedBytes;
    const blocks = Math.max(0, Math.ceil(missing / EMPTY_BLOCK.length));
    this.#write(Buffer.alloc(blocks * EMPTY_BLOCK.length, EMPTY_BLOCK));
  }

  /** Writes everything that was added. */
  flush(): void {
    if (this.#hasWaiting) this.#deflate.push(new Uint8Array(), Z_SYNC_FLUSH);
    this.#hasWaiting = false;
  }

  /** Without a line nothing is written. */
  end(): void {
    if (this.#isEmpty) return;
    this.#deflate.push(new Uint8Array(), Z_FINISH);
  }
}
