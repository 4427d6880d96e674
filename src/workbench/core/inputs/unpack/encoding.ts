/** Turns bytes into text. A byte order mark chooses UTF-16; any other text is UTF-8. */
import { type Result, fail, joinBytes, ok } from "#viewer/core/base/index.ts";
import type { ByteReader } from "./byte-reader.ts";

const MARK_BYTES = 2;
const UTF8_MARK_BYTES = 3;

export function encodingOf([a, b]: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  if (a === 0xff && b === 0xfe) return "utf-16le";
  return a === 0xfe && b === 0xff ? "utf-16be" : "utf-8";
}

const UNREADABLE = [
  { begins: /^(?:\xff\xfe\0\0|\0\0\xfe\xff)/, name: "UTF-32" },
  { begins: /^\0?(?:[\t\n\r -~]\0){6}/, name: "UTF-16 without a byte order mark" },
] as const;

/** Names the encoding of a text that can't be read. Returns undefined for any other bytes. */
export function unreadableEncodingOf(head: Uint8Array): string | undefined {
  const text = String.fromCharCode(...head.subarray(0, 16));
  return UNREADABLE.find(({ begins }) => begins.test(text))?.name;
}

export function encodingRefusal(head: Uint8Array): string | undefined {
  const name = unreadableEncodingOf(head);
  return name && `It is in ${name}. Save it as UTF-8.`;
}

/**
 * Decodes a whole file, or fails with a sentence that calls it "it". Without a mark, what isn't
 * UTF-8 is Windows-1252, in which Excel saves CSV.
 */
export function decodeText(bytes: Uint8Array): Result<string, string> {
  const refusal = encodingRefusal(bytes);
  if (refusal !== undefined) return fail(refusal);

  const encoding = encodingOf(bytes);
  const text = new TextDecoder(encoding).decode(bytes);
  if (encoding !== "utf-8" || hasUtf8Mark(bytes) || !text.includes("\ufffd")) return ok(text);

  // UTF-8 with a stray byte still has its other accents.
  if (/[^\0-\x7f\ufffd]/.test(text)) return ok(text);
  return ok(new TextDecoder("windows-1252").decode(bytes));
}

/** Decodes a text that arrives in pieces. A stray byte becomes U+FFFD. */
export class PieceDecoder {
  #decoder: TextDecoder | undefined;
  /** The first byte, while it may be half of a mark. */
  #start: Uint8Array = new Uint8Array();

  add(piece: Uint8Array): string {
    if (this.#decoder !== undefined) return this.#decoder.decode(piece, { stream: true });

    const start = joinBytes([this.#start, piece]);
    if (start.length < MARK_BYTES && (start[0] ?? 0xff) >= 0xfe) {
      this.#start = start;
      return "";
    }

    this.#decoder = new TextDecoder(encodingOf(start));
    return this.add(start);
  }

  end(): string {
    return this.#decoder?.decode() ?? "";
  }
}

/** Decodes bytes as they arrive, into strings of any length. */
export async function* decoded(
  bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<string> {
  const decoder = new PieceDecoder();
  for await (const piece of bytes) yield decoder.add(piece);
  yield decoder.end();
}

interface Utf8Text {
  readonly bytes: AsyncIterable<Uint8Array>;
  /** The text's byte offset, after zeros and a byte order mark; undefined if it was recoded. */
  readonly start: number | undefined;
}

/** Gives a text as UTF-8 without a mark. A UTF-8 file is not decoded, since logs are searched as bytes. */
export async function toUtf8(text: ByteReader): Promise<Utf8Text> {
  // logrotate's copytruncate leaves leading zeros if the writer did not open the log in append mode.
  const zeros = await text.skipZeros();
  const head = await text.peek(UTF8_MARK_BYTES);
  if (encodingOf(head) !== "utf-8") return { bytes: recoded(text), start: undefined };

  const mark = await text.take(hasUtf8Mark(head) ? UTF8_MARK_BYTES : 0);
  return { bytes: text.pieces(), start: zeros + mark.length };
}

function hasUtf8Mark([a, b, c]: Uint8Array): boolean {
  return a === 0xef && b === 0xbb && c === 0xbf;
}

async function* recoded(text: ByteReader): AsyncGenerator<Uint8Array> {
  const encoder = new TextEncoder();
  for await (const part of decoded(text.pieces())) yield encoder.encode(part);
}
