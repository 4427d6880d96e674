/** Compresses texts with the browser's own code. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";

export const LINK_BYTES = 8_000;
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
