/** In a link, a recording is deflated base64url. */
import { type Result, fail } from "#viewer/core/base/index.ts";
import { inflateText } from "./link-encoding.ts";

/** Limits for a link that is opened: its compressed characters, and its decompressed bytes. */
const COMPRESSED_LIMIT = 64_000;
const TEXT_LIMIT = 8_000_000;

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
