/**
 * Cuts a text into mails. A *raw* mail has its MIME headers, as in .eml and mbox files. Others were
 * saved as text, pasted, or forwarded within a raw one, and begin at their `From:` line.
 */
import PostalMime, { type Attachment, type Email } from "postal-mime";
import { decodeText } from "#workbench/core/inputs/index.ts";
import { htmlAsText } from "./html-lines.ts";
import { linkedLines } from "./links-in-text.ts";
import { type Mail, type MailLine, cutAtSenders, hasRun } from "./senders.ts";

/** A run of header lines, which may be folded. */
const HEADERS = /^(?:[\w-]+:.*\n(?:[ \t].*\n)*)+/gm;
const RAW_HEADER = /^(?:MIME-Version|Content-Type|Content-Transfer-Encoding|Message-ID):/im;
const ENCODED = /^Content-Transfer-Encoding:\s*(?:base64|quoted-printable)/im;
const BOUNDARY = /;\s*boundary=(?:"([^"]+)"|([^\s;]+))/i;
/** A mail server may put a tag such as `[EXTERNAL]` before a subject. */
const FORWARD = /^(?!.*\bre:.*\bfwd?:).*\bfwd?:/i;
const REPLY = /^(?:\s*\[[^\]]*\])*\s*re:/i;
/** How many mails may be attached within each other. */
const MOST_NESTED = 5;

/** The lines of the file that a raw mail has. */
interface LineRange {
  readonly first: number;
  readonly count: number;
}

export async function mailsIn(saved: string): Promise<readonly Mail[]> {
  const text = saved.replaceAll(/\r\n?/g, "\n");
  const starts = findRawMails(text);

  const above = text.slice(0, starts[0]);
  const mails = [...cutAtSenders(linkedLines(above), undefined)];
  let first = above.split("\n").length;
  for (const [at, start] of starts.entries()) {
    const raw = text.slice(start, starts[at + 1]);
    // What has no transfer encoding was decoded with the file, so its charset no longer applies.
    const inUtf8 = raw.replace(HEADERS, (headers) =>
      ENCODED.test(headers) ? headers : headers.replace(/(;\s*charset=)"?[\w-]+"?/i, "$1utf-8"),
    );
    mails.push(...(await readRawMail(inUtf8, { first, count: raw.trimEnd().split("\n").length })));
    first += raw.split("\n").length - 1;
  }

  return mails;
}

/** Where each raw mail begins. One that is attached belongs to the mail around it. */
function findRawMails(text: string): readonly number[] {
  const starts: number[] = [];
  let end = 0;
  for (const { 0: headers, index } of text.matchAll(HEADERS)) {
    if (index < end || !/^From:/im.test(headers) || !RAW_HEADER.test(headers)) continue;
    starts.push(index);

    const [, quoted, boundary = quoted] = BOUNDARY.exec(headers) ?? [];
    if (boundary !== undefined) end = text.indexOf(`\n--${boundary}--`, index);
  }

  return starts;
}

/** Returns the mail, and those that it forwards. */
async function readRawMail(
  raw: string | Uint8Array,
  range: LineRange,
  depth = 0,
): Promise<readonly Mail[]> {
  const mail = await PostalMime.parse(raw, { forceRfc822Attachments: true });
  const { from: sender = { name: "", address: "" }, to = [], cc = [], subject = "" } = mail;
  const headerLines =
    typeof raw === "string" ? raw.slice(0, raw.indexOf("\n\n")).split("\n").length : 1;

  // Decoded lines keep numbers within their mail.
  const lines = linesOf(mail, headerLines).map((line) => ({
    ...line,
    number: range.first + Math.min(line.number, range.count) - 1,
  }));
  const [outer, ...inner] = cutAtSenders(lines, { sender, recipients: [...to, ...cc], subject });
  // What a reply quotes is no hand-in, unless it has a run.
  const forwarded = REPLY.test(subject) ? inner.filter(hasRun) : inner;

  const attached: Mail[] = [];
  for (const { content } of depth < MOST_NESTED ? mail.attachments.filter(isMail) : []) {
    const bytes = typeof content === "string" ? content : new Uint8Array(content);
    attached.push(...(await readRawMail(bytes, range, depth + 1)));
  }

  // Somebody who only passes on another's run is no student.
  const isPassedOn = attached.some(hasRun) || (FORWARD.test(subject) && forwarded.some(hasRun));
  return [...(isPassedOn && !hasRun(outer) ? [] : [outer]), ...forwarded, ...attached];
}

function isMail({ mimeType, filename }: Attachment): boolean {
  return mimeType === "message/rfc822" || /\.eml$/i.test(filename ?? "");
}

/** The subject, the text and the attached texts, with a blank line for each other header line. */
function linesOf(mail: Email, headerLines: number): readonly MailLine[] {
  const { subject = "", text = "", html = "" } = mail;
  const attached = mail.attachments.flatMap((attachment) => {
    const { mimeType, content } = attachment;
    const isText = mimeType.startsWith("text/") && !isMail(attachment);
    if (!isText || typeof content === "string") return [];
    const decoded = decodeText(new Uint8Array(content));
    return decoded.ok ? decoded.value : [];
  });

  const own = linkedLines(`Subject: ${subject}${"\n".repeat(headerLines + 1)}${text}`);
  const below = (more: string): readonly MailLine[] =>
    linkedLines(more).map((line) => ({ ...line, number: line.number + own.length - 1 }));

  // The HTML repeats the text, but may have a link that the text lacks.
  const hasLink = linkedLines(text).some(({ links }) => links.length > 0);
  const ofHtml = below(hasLink ? "" : htmlAsText(html)).map((line) => ({
    ...line,
    isFromHtml: true,
  }));
  return [...own, ...ofHtml, ...below(attached.join("\n"))];
}
