/** Reads blobs as streams of bytes, the form in which `core/inputs` takes files. */
import { InputError, type NamedBytes } from "#workbench/core/inputs/index.ts";
import type { OpenedFile } from "../../store/index.ts";

/**
 * The sizes of the slices in which a blob is read. The first is small, so that the picture appears
 * soon; the others are large, so that there are few.
 */
const SLICE = { first: 262_144, next: 1_048_576 };
/** How many slices are read ahead, in parallel. */
const AHEAD = 4;
/**
 * The first `after` bytes of a file are read in slices, and the rest as a stream, in pieces of
 * `part` bytes. That is also how far Chromium reads ahead in a stream.
 */
const STREAM = { after: 4_194_304, part: 2_097_152 };
/**
 * Keeps the readers that are in use from being garbage collected. Chromium collects a stream that
 * only its own pending read refers to, and that read then never resolves.
 */
const inUse = new Set<ReadableStreamBYOBReader>();

export async function* blobBytes(blob: Blob, from = 0): AsyncGenerator<Uint8Array> {
  const slices: Promise<ArrayBuffer>[] = [];
  for (let at = from; ;) {
    while (slices.length <= AHEAD && at < blob.size) {
      const end = Math.min(blob.size, at + (at === from ? SLICE.first : SLICE.next));
      const slice = blob.slice(at, end).arrayBuffer();
      // Avoid an unhandled rejection. The error is still thrown when this slice is awaited.
      slice.catch(() => undefined);
      slices.push(slice);
      at = end;
    }

    const bytes = await slices.shift();
    if (bytes === undefined) return;

    yield new Uint8Array(bytes);
  }
}

/**
 * Reads a file. Most of a large one is read as a single stream, into buffers reused from `spare`.
 * Slices cost four times as much in Chromium: each is requested from another process, and needs new
 * memory in both.
 */
async function* fileBytes(blob: Blob, spare: ArrayBufferLike[]): AsyncGenerator<Uint8Array> {
  const isLarge = blob.size > STREAM.after;
  yield* blobBytes(isLarge ? blob.slice(0, STREAM.after) : blob);
  const reader = isLarge ? readerInto(blob.slice(STREAM.after)) : undefined;
  if (reader === undefined) {
    yield* blobBytes(blob, STREAM.after);
    return;
  }

  inUse.add(reader);
  try {
    // Stop at the file's size, because in Chromium a read at the end of the stream never resolves.
    for (let at = STREAM.after; at < blob.size; at += STREAM.part) {
      const length = Math.min(STREAM.part, blob.size - at);
      const used = spare.pop();
      const isFit = used instanceof ArrayBuffer && used.byteLength === length;
      yield await filled(isFit ? used : new ArrayBuffer(length), reader);
    }
  } finally {
    inUse.delete(reader);
    reader.cancel().catch(() => undefined);
  }
}

/** Returns a reader that fills our own buffers; undefined if the browser has none for blobs. */
function readerInto(blob: Blob): ReadableStreamBYOBReader | undefined {
  const stream = blob.stream();
  try {
    return stream.getReader({ mode: "byob" });
  } catch {
    stream.cancel().catch(() => undefined);
    return undefined;
  }
}

/**
 * Reads until `memory` is full. Pieces then have a fixed size, so that the result of parsing
 * doesn't depend on how the bytes happened to arrive.
 */
async function filled(memory: ArrayBuffer, reader: ReadableStreamBYOBReader): Promise<Uint8Array> {
  let buffer = memory;
  for (let at = 0; at < buffer.byteLength;) {
    const { done, value } = await reader.read(new Uint8Array(buffer, at));
    if (done) throw new Error("The file is shorter than its size.");
    buffer = value.buffer;
    at += value.length;
  }
  return new Uint8Array(buffer);
}

/**
 * Wraps a file as named bytes that can be read more than once. `onBytes` reports progress, and
 * counts each byte once, although the beginning is read twice. `spare` holds buffers that are no
 * longer needed and can be reused.
 */
export function namedBytes(
  { name, data, isUnreadable = false }: OpenedFile,
  onBytes: (length: number) => void = () => undefined,
  spare: ArrayBufferLike[] = [],
): NamedBytes {
  let furthest = 0;
  const read = async function* (): AsyncGenerator<Uint8Array> {
    if (isUnreadable) throw new InputError(name, "It can't be read, or is a link to no file.");
    let at = 0;
    for await (const piece of fileBytes(data, spare)) {
      at += piece.length;
      if (at > furthest) onBytes(at - furthest);
      furthest = Math.max(at, furthest);
      yield piece;
    }
  };

  return { name, bytes: { [Symbol.asyncIterator]: read } };
}
