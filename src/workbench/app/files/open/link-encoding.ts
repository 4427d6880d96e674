/** Compresses texts with the browser's own code. In a link, a recording is deflated base64url. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";

export const LINK_BYTES = 8_000;
/** Limits for a link that is opened: its compressed characters, and its decompressed bytes. */
const COMPRESSED_LIMIT = 64_000;
const TEXT_LIMIT = 8_000_000;
/** So much is decompressed at once. */
const PIECE_BYTES = 16_384;

export async function deflateText(
  text: string,
  format: CompressionFormat = "deflate-raw",
): Promise<Uint8Array<ArrayBuffer>> {
  const compressed = new Blob([text]).stream().pipeThrough(new CompressionStream(format));
  return new Uint8Array(await new Response(compressed).arrayBuffer());
}

/** Decompresses a text, and gives up after `limit` bytes: a few bytes can expand to gigabytes. */
export async function inflateText(
  compressed: Uint8Array<ArrayBuffer>,
  format: CompressionFormat,
  limit: number,
): Promise<Result<string, "damaged" | "too-long">> {
  const bytes = streamOf(compressed).pipeThrough(new DecompressionStream(format));
  const reader = bytes.getReader();
  const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
  let text = "";
  try {
    for (let length = 0; length <= limit;) {
      const { value } = await reader.read();
      if (value === undefined) return ok(text + decoder.decode());
      length += value.length;
      text += decoder.decode(value, { stream: true });
    }
  } catch {
    return fail("damaged");
  }

  await reader.cancel().catch(() => undefined);
  return fail("too-long");
}

/** A `Blob` would do, but creating thousands of them takes seconds. */
function streamOf(bytes: Uint8Array<ArrayBuffer>): ReadableStream<Uint8Array<ArrayBuffer>> {
  return new ReadableStream({
    start(controller) {
      for (let from = 0; from < bytes.length; from += PIECE_BYTES) {
        controller.enqueue(bytes.subarray(from, from + PIECE_BYTES));
      }
      controller.close();
    },
  });
}

export function toBase64Url(bytes: Uint8Array): string {
  let binary = "";
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Decodes the recording in a link. The error completes “The recording in the link …”. */
export async function inflateLink(compressed: string): Promise<Result<string, string>> {
  if (compressed.length > COMPRESSED_LIMIT) return fail("is too long for a link.");
  const bytes = fromBase64Url(compressed);
  if (bytes === undefined) return fail(NOT_WHOLE);
  const read = await inflateText(bytes, "deflate-raw", TEXT_LIMIT);
  if (read.ok) return read;
  return fail(read.error === "damaged" ? NOT_WHOLE : TOO_LONG);
}

const TOO_LONG = `is larger than the limit of ${TEXT_LIMIT / 1e6} MB.`;
const NOT_WHOLE = "is not whole: the link was cut or changed on its way. Ask for it again.";

function fromBase64Url(text: string): Uint8Array<ArrayBuffer> | undefined {
  if (!/^[\w-]+$/.test(text)) return undefined;
  try {
    return Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) =>
      letter.charCodeAt(0),
    );
  } catch {
    return undefined;
  }
}
