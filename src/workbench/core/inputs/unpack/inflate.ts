/** Decodes gzip and deflate. */
import {
  ZStream,
  Z_BUF_ERROR,
  Z_OK,
  Z_STREAM_END,
  Z_SYNC_FLUSH,
  zlibInflate,
  zlibInflateInit2,
} from "pako";
import type { Decoder } from "./decoder.ts";

/** The `windowBits` that make zlib expect gzip, or raw deflate. */
const WINDOW_BITS = { gzip: 31, deflate: -15 } as const;
const PIECE_BYTES = 262_144;

export function createInflater(form: keyof typeof WINDOW_BITS): Decoder {
  let stream: ZStream | undefined;
  return (input) => {
    if (stream === undefined) {
      stream = new ZStream();
      zlibInflateInit2(stream, WINDOW_BITS[form]);
    }

    const room = new Uint8Array(PIECE_BYTES);
    stream.input = input;
    stream.next_in = 0;
    stream.avail_in = input.length;
    stream.output = room;
    stream.next_out = 0;
    stream.avail_out = room.length;
    const code = zlibInflate(stream, Z_SYNC_FLUSH);
    const step = { used: stream.next_in, output: room.subarray(0, stream.next_out) };

    // `Z_BUF_ERROR` only means that zlib needs more input or more room, so it is no error.
    if (code === Z_OK || code === Z_BUF_ERROR) return { ...step, status: "more" };
    stream = undefined;
    return { ...step, status: code === Z_STREAM_END ? "end" : "damaged" };
  };
}
