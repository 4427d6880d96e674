/** Reads a file's content at any offset, decompressed if the file is gzip. */
import { pipeline } from "node:stream";
import { constants, createGunzip } from "node:zlib";
import { binaryRefusal, isArchive } from "#workbench/core/inputs/index.ts";
import { type FileAccess, FileError } from "./file-access.ts";

/** Reads `length` bytes at `offset`. Returns fewer only at the end of the file. */
export type ReadAt = (offset: number, length: number) => Promise<Buffer>;

interface FileContent {
  /** The first `HEAD_BYTES` of the content. */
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
    // Check the head again, because rotation may have given the name to another file.
    if ((await raw(0, head.length)).equals(head)) return bytes;
    throw new FileError("No such file any more");
  });

  return { head: await read(0, HEAD_BYTES), read };
}

export function isBinary(head: Buffer): boolean {
  return isArchive(head) || binaryRefusal(head) !== undefined;
}

/**
 * Reads gzip data at any offset. Reading backwards is slow, since it decompresses from the start.
 */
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
  // Accept truncated data, because the file may still be being compressed.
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
