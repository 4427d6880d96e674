/** Puts an excerpt into a link. */
import { withRecording } from "../browser/links.ts";
import { LINK_BYTES, deflateText, toBase64Url } from "../files/open/index.ts";
import type { Excerpt } from "./excerpt.ts";

export type ExcerptLink =
  | { readonly fits: true; readonly href: string; readonly bytes: number }
  /** The excerpt is too long for a link, which holds at most `limit` bytes. */
  | { readonly fits: false; readonly bytes: number; readonly limit: number };

/** Compresses an excerpt into a link to the URL `page`, whose own query and hash are dropped. */
export async function createExcerptLink({ text }: Excerpt, page: string): Promise<ExcerptLink> {
  const compressed = await deflateText(text);
  const bytes = compressed.length;
  if (bytes > LINK_BYTES) return { fits: false, bytes, limit: LINK_BYTES };
  return { fits: true, href: withRecording(page, toBase64Url(compressed)), bytes };
}
