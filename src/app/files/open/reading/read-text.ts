/** Reads a stream of bytes, gzipped or not, into one text. */
import { type Result, fail, ok } from "../../../../core/base/index.ts";
import { TextChunks } from "./text-chunks.ts";

/** The longest text that the page holds in one piece. */
export const TEXT_LIMIT = 256_000_000;

export interface TextRead {
  readonly text: string;
  readonly isTruncated: boolean;
}

/** Fails with the rest of a sentence that begins with the name of the file. */
export async function readText(
  bytes: ReadableStream<Uint8Array<ArrayBuffer>>,
  limit = TEXT_LIMIT,
): Promise<Result<TextRead, string>> {
  const parts = new TextChunks(bytes, limit);
  let text = "";
  for (let part = await parts.next(); part !== undefined; part = await parts.next()) {
    text += part.lines;
  }
  if (parts.ending === "too-long") return fail(tooLongText(limit));
  const isTruncated = parts.ending === "broken";
  return isTruncated && parts.size === 0 ? fail(UNREADABLE) : ok({ text, isTruncated });
}

export const UNREADABLE = "can't be read.";

export function tooLongText(limit: number): string {
  return `has more than ${Math.round(limit / 1e6)} MB, and no more can be opened.`;
}
