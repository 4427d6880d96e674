/** Reads binary frames. Many WebSocket libraries send one whenever they are given JSON as bytes. */

const STRICT = new TextDecoder("utf-8", { fatal: true });
const LENIENT = new TextDecoder();
const BEGINS_AS_JSON = /^[\s[]*\{\s*"/;
const BEGINS_AS_TEXT = /^[\s\P{Cc}]/u;

/**
 * Returns the text of a binary frame, or undefined if it holds something other than UTF-8 text. In
 * JSON, a stray byte becomes U+FFFD: a file name in Latin-1 must neither cost the frame's messages
 * nor hide their secrets from masking.
 */
export function binaryFrameText(bytes: Uint8Array): string | undefined {
  try {
    const text = STRICT.decode(bytes);
    return BEGINS_AS_TEXT.test(text) ? text : undefined;
  } catch {
    const text = LENIENT.decode(bytes);
    return BEGINS_AS_JSON.test(text) ? text : undefined;
  }
}

/** Says why a binary frame of this length was refused. */
export function notTextSentence(bytes: number): string {
  return `A binary frame of ${bytes} bytes came that is not JSON in UTF-8.`;
}

/** Like `binaryFrameText`, for a frame that a recording or a browser has saved in Base64. */
export function base64FrameText(base64: string): string | undefined {
  try {
    const binary = atob(base64);
    const bytes = new Uint8Array(binary.length).map((_, index) => binary.charCodeAt(index));
    return binaryFrameText(bytes);
  } catch {
    return undefined;
  }
}
