/** Turns a text's bytes into UTF-8 without a byte-order mark, whatever encoding it has. */
import type { ByteReader } from "./byte-reader.ts";

type TextEncodingName = "utf-8" | "utf-16le" | "utf-16be";

const MARK_BYTES = 3;

interface Utf8Text {
  readonly bytes: AsyncIterable<Uint8Array>;
  /** The text's byte offset, after a byte-order mark or zeros; undefined if it was recoded. */
  readonly start: number | undefined;
}

/**
 * Detects a text's encoding by its byte-order mark. Without one, UTF-16 is recognised by the zero
 * in every second byte of Latin text.
 */
export function encodingOf(head: Uint8Array): TextEncodingName {
  const [a, b] = head;
  if (a === 0xff && b === 0xfe) return "utf-16le";
  if (a === 0xfe && b === 0xff) return "utf-16be";
  if (!head.subarray(0, 256).includes(0)) return "utf-8";

  const pairs = Math.floor(Math.min(head.length, 256) / 2);
  const zeros = [...head.subarray(0, 2 * pairs).entries()].filter(([, byte]) => byte === 0);
  const even = zeros.filter(([at]) => at % 2 === 0).length;
  const odd = zeros.length - even;
  if (pairs > 1 && even === 0 && odd > pairs / 2) return "utf-16le";

  return pairs > 1 && odd === 0 && even > pairs / 2 ? "utf-16be" : "utf-8";
}

/** Decodes a whole text in its detected encoding, and drops the byte-order mark. */
export function decodeText(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes.subarray(0, 256))).decode(bytes);
}

export async function toUtf8(text: ByteReader): Promise<Utf8Text> {
  const head = await text.peek(256);
  // Skip leading zeros. logrotate's copytruncate leaves them if the writer did not open the log in
  // append mode.
  if (head.length >= 256 && head.subarray(0, 256).every((byte) => byte === 0)) {
    return { start: await text.skipZeros(), bytes: text.pieces() };
  }

  const encoding = encodingOf(head);
  if (encoding !== "utf-8") return { bytes: recoded(text, encoding), start: undefined };

  const start = head[0] === 0xef && head[1] === 0xbb && head[2] === 0xbf ? MARK_BYTES : 0;
  await text.take(start);
  return { bytes: text.pieces(), start };
}

async function* recoded(text: ByteReader, encoding: TextEncodingName): AsyncGenerator<Uint8Array> {
  const decoder = new TextDecoder(encoding);
  const encoder = new TextEncoder();
  for await (const piece of text.pieces()) {
    yield encoder.encode(decoder.decode(piece, { stream: true }));
  }
  yield encoder.encode(decoder.decode());
}
