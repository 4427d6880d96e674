/**
 * A segment is the part of a log between two rotations, with how far it has been read. It is
 * recognised by its bytes, because rotation renames, copies and compresses files, and inodes are
 * reused.
 */
import { LineDecoder } from "../line-decoder.ts";
import { BLOCK_BYTES, HEAD_BYTES, type ReadAt } from "./file-content.ts";

/** Each read repeats this many bytes, to prove that the file is still the same. */
const OVERLAP_BYTES = 1_024;

export class LogSegment {
  /** The id of the file in which the segment was found. */
  readonly fileId: string;
  readonly #add: (lines: string) => void;
  readonly #decoder = new LineDecoder();
  #head = Buffer.alloc(0);
  #overlap = Buffer.alloc(0);
  #offset = 0;

  constructor(fileId: string, add: (lines: string) => void) {
    this.fileId = fileId;
    this.#add = add;
  }

  beginsLike(head: Buffer): boolean {
    const length = Math.min(head.length, this.#head.length);
    return this.#head.compare(head, 0, length, 0, length) === 0;
  }

  /** Reads the rest of a file, unless it is shorter than what has been read, or differs from it. */
  async readOn(read: ReadAt, stop: AbortSignal): Promise<"read" | "shorter" | "different"> {
    for (;;) {
      const known = this.#overlap.length;
      const bytes = await read(this.#offset - known, known + BLOCK_BYTES);
      stop.throwIfAborted();
      if (bytes.length < known) return "shorter";
      if (!bytes.subarray(0, known).equals(this.#overlap)) return "different";
      this.take(bytes.subarray(known));
      if (bytes.length < known + BLOCK_BYTES) return "read";
    }
  }

  /** Consumes the segment's next bytes, and passes on the lines that they complete. */
  take(bytes: Buffer): void {
    if (this.#offset < HEAD_BYTES) {
      this.#head = Buffer.concat([this.#head, bytes.subarray(0, HEAD_BYTES - this.#offset)]);
    }
    const last = Buffer.concat([this.#overlap, bytes.subarray(-OVERLAP_BYTES)]);
    this.#overlap = last.subarray(-OVERLAP_BYTES);
    this.#offset += bytes.length;
    this.#add(this.#decoder.add(bytes));
  }

  /** Passes on a last line that has no line end. Call it when the next segment has begun. */
  end(): void {
    this.#add(this.#decoder.end());
  }
}
