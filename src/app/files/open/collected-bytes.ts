/** Collects the bytes of a stream in blobs, which browsers hold outside the memory of scripts. */
import { tapBytes } from "./reading/text-chunks.ts";

const BLOB_BYTES = 4_000_000;

export class CollectedBytes {
  readonly #blobs: Blob[] = [];
  #waiting: Uint8Array<ArrayBuffer>[] = [];
  #size = 0;

  collect(bytes: ReadableStream<Uint8Array<ArrayBuffer>>): typeof bytes {
    return tapBytes(bytes, (piece) => {
      this.#waiting.push(piece);
      this.#size += piece.length;
      if (this.#size >= BLOB_BYTES) this.#pack();
    });
  }

  get blob(): Blob {
    this.#pack();
    return new Blob(this.#blobs);
  }

  #pack(): void {
    if (this.#size > 0) this.#blobs.push(new Blob(this.#waiting));
    this.#waiting = [];
    this.#size = 0;
  }
}
