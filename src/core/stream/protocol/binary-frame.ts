/** Reads binary frames. Many WebSocket libraries send one whenever they are given JSON as bytes. */

const STRICT = new TextDecoder("utf-8", { fatal: true });
const BEGINS_AS_TEXT = /^[\s\P{Cc}]/u;

/** Returns the text of a binary frame, or undefined if it holds something other than UTF-8 text. */
export function binaryFrameText(bytes: Uint8Array): string | undefined {
  try {
    const text = STRICT.decode(bytes);
    return BEGINS_AS_TEXT.test(text) ? text : undefined;
  } catch {
    return undefined;
  }
}

/** Says why a binary frame of this length was refused. */
export function notTextSentence(bytes: number): string {
  return `A binary frame of ${bytes} bytes came that is not JSON in UTF-8.`;
}
