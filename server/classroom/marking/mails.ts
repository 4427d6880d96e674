/**
 * Cuts a text into mails. A *raw* mail has its MIME headers, as in .eml and mbox files. Others were
 * saved as text, pasted, or forwarded within a raw one, and begin at their `From:` line.
 */
import PostalMime, { type Address, addressParser } from "postal-mime";
import { decodeText } from "../../../src/workbench/core/inputs/index.ts";
import { type LinkedLine, linkedLines } from "./links-in-text.ts";

export interface Mail {
  /** A name, or else an address. Undefined for the lines above the first mail. */
  readonly sender: string | undefined;
  readonly lines: readonly LinkedLine[];
}

/** A run of header lines, which may be folded. */
const HEADERS = /^(?:[\w-]+:.*\n(?:[ \t].*\n)*)+/gm;
const RAW_HEADER = /^(?:MIME-Version|Content-Type|Content-Transfer-Encoding|Message-ID):/im;
const ENCODED = /^Content-Transfer-Encoding:\s*(?:base64|quoted-printable)/im;
const FORWARD = /^\s*fwd?:/i;
const FROM = /^((?:> ?)*)From:(.*)/i;
/** Shows that a `From:` without an address, as Outlook writes it, begins a mail. */
const BELOW_FROM = /^(?:Sent|To):\s/i;

export async function mailsIn(saved: string): Promise<readonly Mail[]> {
  const text = saved.replaceAll(/\r\n?/g, "\n");
  const starts = [...text.matchAll(HEADERS)]
    .filter(([headers]) => /^From:/im.test(headers) && RAW_HEADER.test(headers))
    .map(({ index }) => index);

  const above = text.slice(0, starts[0]);
  const mails = [...cutAtSenders({ sender: undefined, lines: linkedLines(above) }, [])];
  let firstLine = above.split("\n").length;
  for (const [at, start] of starts.entries()) {
    const raw = text.slice(start, starts[at + 1]);
    mails.push(...(await readRawMail(raw, firstLine)));
    firstLine += raw.split("\n").length - 1;
  }

  return mails;
}

/** Returns the mail, and those that it forwards. */
async function readRawMail(raw: string, firstLine: number): Promise<readonly Mail[]> {
  // What has no transfer encoding was decoded with the file, so its charset no longer applies.
  const inUtf8 = raw.replace(HEADERS, (headers) =>
    ENCODED.test(headers) ? headers : headers.replace(/(;\s*charset=)"?[\w-]+"?/i, "$1utf-8"),
  );
  const mail = await PostalMime.parse(inUtf8);
  const { from, to = [], subject = "", text = "", html = "" } = mail;

  const attached = mail.attachments.flatMap(({ mimeType, content }) => {
    if (!mimeType.startsWith("text/") || typeof content === "string") return [];
    const decoded = decodeText(new Uint8Array(content));
    return decoded.ok ? decoded.value : [];
  });

  // The HTML repeats the text, but may have a link that the text lacks.
  const hasLink = linkedLines(text).some(({ links }) => links.length > 0);
  const body = [text, hasLink ? "" : html, ...attached].filter(Boolean).join("\n");
  const gap = "\n".repeat(raw.slice(0, raw.indexOf("\n\n")).split("\n").length + 1);

  // Decoded lines keep numbers within their mail.
  const count = raw.trimEnd().split("\n").length;
  const lines = linkedLines(`Subject: ${subject}${gap}${body}`).map((line) => ({
    ...line,
    number: firstLine + Math.min(line.number, count) - 1,
  }));
  const [outer, ...forwarded] = cutAtSenders({ sender: nameOf(from), lines }, to);

  // Somebody who only passes on another's run is no student.
  const isPassedOn = FORWARD.test(subject) && forwarded.some(hasRun);
  return outer === undefined || (isPassedOn && !hasRun(outer)) ? forwarded : [outer, ...forwarded];
}

function hasRun({ lines }: Mail): boolean {
  return lines.some(({ links }) => links.some(({ runText }) => runText !== ""));
}

/** Cuts a mail at each `From:`, unless that only quotes one of its `recipients`, as a reply does. */
function cutAtSenders(outer: Mail, recipients: readonly Address[]): readonly Mail[] {
  const mails = [{ sender: outer.sender, lines: [] as LinkedLine[] }];
  for (const [at, line] of outer.lines.entries()) {
    const from = readSender(outer.lines, at);
    if (from && !recipients.some((each) => isSamePerson(from, each))) {
      mails.push({ sender: nameOf(from), lines: [] });
    }
    mails.at(-1)?.lines.push(line);
  }

  return mails;
}

/** The sender, if a `From:` header begins at this line. It may be quoted, and folded. */
function readSender(lines: readonly LinkedLine[], at: number): Address | undefined {
  const [, quote = "", begun] = FROM.exec(lines[at]?.text ?? "") ?? [];
  if (begun === undefined) return undefined;

  const textAt = (line: number): string => lines[line]?.text.slice(quote.length) ?? "";
  let value = begun;
  let next = at + 1;
  for (; !value.includes("@") && /^[ \t]+\S/.test(textAt(next)); next++) {
    value += textAt(next);
  }
  if (!value.includes("@") && !BELOW_FROM.test(textAt(next))) return undefined;

  // Outlook writes "Ann <a@b<mailto:a@b>>" and "Ann [mailto:a@b]".
  const plain = value.replace(/<mailto:[^>]*>/, "").replace(/\[mailto:([^\]]*)\]/, "<$1>");
  return addressParser(plain, { flatten: true })[0];
}

function nameOf(person: Address | undefined): string {
  return person?.name || (person?.address ?? "");
}

function isSamePerson(one: Address, other: Address): boolean {
  return one.address
    ? one.address.toLowerCase() === other.address?.toLowerCase()
    : one.name === other.name;
}
