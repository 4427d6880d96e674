/** Runs a decompressor while the bytes arrive, and says why it can't reach the end. */
import { DAMAGED, InputError } from "../input-types.ts";
import type { ByteReader } from "./byte-reader.ts";

export interface DecoderStep {
  /** How many bytes of the input it took. */
  readonly used: number;
  /** The decompressed bytes. Their length is bounded, however well the input is compressed. */
  readonly output: Uint8Array;
  /**
   * `end` means that one stream is complete, and the next step begins another. `unsupported` means
   * that the stream uses options which this decoder lacks.
   */
  readonly status: "more" | "end" | "damaged" | "unsupported";
}

export type Decoder = (input: Uint8Array) => DecoderStep;

const UNSUPPORTED =
  "It was compressed with unusual options, such as a very large window or a SHA-256 check. " +
  "Unpack it first.";

/** Decompresses one stream, and leaves the bytes after it unread. `name` is for errors. */
export async function* oneStream(
  compressed: ByteReader,
  decode: Decoder,
  name: string,
): AsyncGenerator<Uint8Array> {
  for (;;) {
    const { used, output, status } = decode(await compressed.peek(1));
    if (used > 0) await compressed.read(used);
    if (output.length > 0) yield output;
    if (status === "end") return;
    if (status === "unsupported") throw new InputError(name, UNSUPPORTED);
    if (status === "damaged") throw new InputError(name, DAMAGED, "cut-off");
    if (used === 0 && output.length === 0) compressed.failCutOff(name);
  }
}

/** Decompresses all streams of a file. They may be concatenated, and padded with zeros. */
export async function* allStreams(
  compressed: ByteReader,
  decode: Decoder,
  name: string,
): AsyncGenerator<Uint8Array> {
  do {
    yield* oneStream(compressed, decode, name);
    await compressed.skipZeros();
  } while ((await compressed.peek(1)).length > 0);
}
