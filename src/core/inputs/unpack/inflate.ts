/** Unpacks gzip and deflate while the bytes arrive. */
import {
  ZStream,
  Z_BUF_ERROR,
  Z_OK,
  Z_STREAM_END,
  Z_SYNC_FLUSH,
  zlibInflate,
  zlibInflateInit2,
} from "pako";
import type { ByteReader } from "./byte-reader.ts";
import { InputError } from "../input-types.ts";

/** zlib's numbers for these two forms. */
const WINDOW_BITS = { gzip: 31, deflate: -15 } as const;
const PIECE_BYTES = 262_144;
/** No large log or recording compresses this well. A small one may, if one line repeats. */
export const GROWTH_LIMIT = 200;
export const GROWTH_CHECKED_BYTES = 64_000_000;

export function isGzip([a, b, method]: Uint8Array): boolean {
  return a === 0x1f && b === 0x8b && method === 8;
}

/** Several gzip streams may be concatenated. `name`: for error messages. */
export async function* gunzip(packed: ByteReader, name: string): AsyncGenerator<Uint8Array> {
  do yield* inflate(packed, "gzip", name);
  while (isGzip(await packed.peek(3)));
}

/** Leaves what follows the packed bytes to be read. */
export async function* inflate(
  packed: ByteReader,
  form: keyof typeof WINDOW_BITS,
  name: string,
): AsyncGenerator<Uint8Array> {
  const stream = new ZStream();
  zlibInflateInit2(stream, WINDOW_BITS[form]);
  for (;;) {
    const piece = await packed.read();
    if (piece.length === 0) throw new InputError(name, "It is cut off.", "cut-off");
    stream.input = piece;
    stream.next_in = 0;
    stream.avail_in = piece.length;
    let isFull = true;
    while (isFull) {
      const output = new Uint8Array(PIECE_BYTES);
      stream.output = output;
      stream.next_out = 0;
      stream.avail_out = output.length;
      const status = zlibInflate(stream, Z_SYNC_FLUSH);
      if (stream.next_out > 0) yield output.subarray(0, stream.next_out);
      if (status === Z_STREAM_END) {
        packed.unread(piece.subarray(stream.next_in));
        return;
      }
      // Without room or bytes there is nothing to do, which is not an error.
      if (status !== Z_OK && status !== Z_BUF_ERROR)
        throw new InputError(name, "It is damaged, and can't be unpacked to its end.", "cut-off");
      checkGrowth(stream, name);
      isFull = stream.avail_out === 0;
    }
  }
}

function checkGrowth({ total_in: packed, total_out: unpacked }: ZStream, name: string): void {
  if (unpacked < GROWTH_CHECKED_BYTES || unpacked < packed * GROWTH_LIMIT) return;
  throw new InputError(
    name,
    `It grows to more than ${GROWTH_LIMIT} times its size when it is unpacked. ` +
      "No log or recording compresses that well.",
    "limit",
  );
}
