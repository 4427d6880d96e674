/** Reads blobs as the bytes that `core/inputs` takes. */
import { InputError, type NamedBytes } from "../../../core/inputs/index.ts";
import type { OpenedFile } from "../../store/index.ts";

/** Small at first, so that the picture appears soon; then large, for fewer steps. */
const SLICE = { first: 262_144, next: 1_048_576 };
/** The slices that are read at the same time. */
const AHEAD = 4;
/** So much of a file comes in slices. Chromium reads ahead in a stream by one such part. */
const STREAM = { after: 4_194_304, part: 2_097_152 };
/** Chromium collects a stream that only its own waiting read refers to, and never answers that. */
const inUse = new Set<ReadableStreamBYOBReader>();

export async function* blobBytes(blob: Blob, from = 0): AsyncGenerator<Uint8Array> {
  const slices: Promise<ArrayBuffer>[] = [];
  for (let at = from; ;) {
    while (slices.length <= AHEAD && at < blob.size) {
      const end = Math.min(blob.size, at + (at === from ? SLICE.first : SLICE.next));
      const slice = blob.slice(at, end).arrayBuffer();
      // An error is thrown when this slice's turn comes.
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
 * Reads most of a large file as one stream, into `spare` memory. Slices cost four times as much in
 * Chromium: each is requested from another process, and needs new memory in both.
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
    // Chromium never answers a read at the end.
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

/** Undefined where a blob's stream can't read into given memory. */
function readerInto(blob: Blob): ReadableStreamBYOBReader | undefined {
  const stream = blob.stream();
  try {
    return stream.getReader({ mode: "byob" });
  } catch {
    stream.cancel().catch(() => undefined);
    return undefined;
  }
}

/** Parts of one size keep the answer independent of how the bytes arrive. */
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
 * `onBytes` gets the number of new bytes. The beginning is read twice, but counts once. `spare`:
 * the memory of parts that nothing needs any more.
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
