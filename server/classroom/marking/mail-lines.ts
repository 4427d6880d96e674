/** Decodes the mails in a text that were saved with their encodings, as in .eml and mbox files. */
import PostalMime from "postal-mime";
import { decodeText } from "../../../src/core/inputs/index.ts";
import { type LinkedLine, linkedLines } from "./links-in-text.ts";

/** A run of header lines, which may be folded. */
const HEADERS = /^(?:[\w-]+:.*\n(?:[ \t].*\n)*)+/gm;
const RAW_HEADER = /^(?:MIME-Version|Content-Type|Content-Transfer-Encoding|Message-ID):/im;
const ENCODED = /^Content-Transfer-Encoding: *(?:base64|quoted-printable)/im;

/** The text's lines, in which each raw mail is its `From:` line and its text. */
export async function decodedLines(saved: string): Promise<readonly LinkedLine[]> {
  const text = saved.replaceAll(/\r\n?/g, "\n");
  const starts = [...text.matchAll(HEADERS)]
    .filter(([headers]) => /^From:/m.test(headers) && RAW_HEADER.test(headers))
    .map(({ index }) => index);

  const parts: LinkedLine[][] = [];
  let before = 0;
  for (const [at, start] of [0, ...starts].entries()) {
    const part = text.slice(start, starts[at]);
    const plain = at > 0 && ENCODED.test(part) ? await plainMail(part) : part;
    if (part === "") continue;

    // Decoded lines keep numbers within their mail.
    const count = part.trimEnd().split("\n").length;
    const first = before;
    parts.push(
      linkedLines(plain).map((line) => ({ ...line, number: first + Math.min(line.number, count) })),
    );
    before += part.split("\n").length - 1;
  }

  return parts.flat();
}

async function plainMail(raw: string): Promise<string> {
  const { from, text = "", html = "", attachments } = await PostalMime.parse(raw);
  const attached = attachments.flatMap(({ mimeType, content }) => {
    if (!mimeType.startsWith("text/") || typeof content === "string") return [];
    const decoded = decodeText(new Uint8Array(content));
    return decoded.ok ? decoded.value : [];
  });

  // The HTML repeats the text, but may have a link that the text lacks.
  const hasLink = linkedLines(text).some(({ links }) => links.length > 0);
  const gap = "\n".repeat(raw.slice(0, raw.indexOf("\n\n")).split("\n").length + 1);
  const body = [text, hasLink ? "" : html, ...attached].filter(Boolean).join("\n");
  return `From: ${from?.name ?? ""} <${from?.address ?? ""}>${gap}${body}`;
}
