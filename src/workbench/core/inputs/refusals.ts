/** Recognises files that can't be opened, and tells the user what they are and what to do. */
// oxlint-disable no-control-regex -- binary files begin with them
import { encodingOf, encodingRefusal } from "./unpack/encoding.ts";

export interface FileRefusal {
  readonly sentence: string;
  /** Whether a log may be inside the file, as in an archive of an unsupported format. */
  readonly hidesLog?: boolean;
}

interface KnownFile extends FileRefusal {
  /** Matches the file's first bytes, read as Latin-1 text. */
  readonly begins: RegExp;
}

const PROGRAM = "This is a program. Open the log that it writes.";
const OFFICE = "This is a document or a spreadsheet. Save the lines of the log as text (TXT).";
const PICTURE = (kind: string): string =>
  `This is a picture (${kind}). Open the log or the recording itself.`;
const COMPRESSED = (program: string): FileRefusal => ({
  sentence: `This is compressed with ${program}, which is not supported. Unpack it first.`,
  hidesLog: true,
});

const BINARY: readonly KnownFile[] = [
  { begins: /^\x89PNG/, sentence: PICTURE("PNG") },
  { begins: /^\xff\xd8\xff/, sentence: PICTURE("JPEG") },
  { begins: /^GIF8/, sentence: PICTURE("GIF") },
  { begins: /^RIFF....WEBP/s, sentence: PICTURE("WebP") },
  { begins: /^%PDF/, sentence: "This is a PDF document. Save the lines of the log as text (TXT)." },
  { begins: /^\xd0\xcf\x11\xe0/, sentence: OFFICE },
  { begins: /^JAVA PROFILE/, sentence: "This is a Java heap dump. Open the program's log." },
  { begins: /^\{"snapshot":\{/, sentence: "This is a heap dump. Open the program's log." },
  { begins: /^\x7fELF.{12}\x04/s, sentence: "This is a core dump. Open the program's log." },
  { begins: /^(?:\x7fELF|MZ|\xcf\xfa\xed\xfe)/, sentence: PROGRAM },
  { begins: /^SQLite format 3/, sentence: "This is a database (SQLite). Open the program's log." },
  {
    begins: /^.{16}\xed\xda\x0c\xed/s,
    sentence: "This is etcd's database. Open etcd's log, which says who led.",
  },
  {
    begins: /^LPKSHHRH/,
    sentence: "This is a systemd journal. Convert it to text: journalctl --file FILE > log.txt",
    hidesLog: true,
  },
  {
    begins: /^(?:\xd4\xc3\xb2\xa1|\xa1\xb2\xc3\xd4|\x0a\x0d\x0d\x0a)/,
    sentence: "This is a capture of network packets. Open a recording, or the members' logs.",
  },
  { begins: /^BZh/, ...COMPRESSED("bzip2") },
  { begins: /^7z\xbc\xaf/, ...COMPRESSED("7-Zip") },
  { begins: /^Rar!/, ...COMPRESSED("RAR") },
  { begins: /^\x04\x22\x4d\x18/, ...COMPRESSED("LZ4") },
  { begins: /^\x5d\0\0/, ...COMPRESSED("lzma") },
  { begins: /^LZIP\x01/, ...COMPRESSED("lzip") },
  { begins: /^\x89LZO/, ...COMPRESSED("lzop") },
  { begins: /^\x1f\x9d/, ...COMPRESSED("compress") },
];

const EMPTY = "This file is empty. Was it saved completely?";
const WEB_PAGE =
  "This is a web page (HTML), perhaps a login page in place of the file. " +
  "Sign in there, and download the file again.";
const UNKNOWN = "This is not a text file. Open a recording, or the logs of a cluster's members.";
/** Runs of control characters suggest a binary file. Logs may have colours, tabs and form feeds. */
const CONTROLS = /[\0-\x06\x0e-\x1a]+/;
/** A text may have one stray run for so many other characters. */
const TEXT_PER_RUN = 50;
export const JUDGED_BYTES = 512;

/** Refuses a binary file, or an unreadable encoding, by its first bytes. Undefined if it may be text. */
export function binaryRefusal(head: Uint8Array): FileRefusal | undefined {
  const sentence = encodingRefusal(head);
  if (sentence !== undefined) return { sentence, hidesLog: true };
  if (encodingOf(head) !== "utf-8") return undefined;

  const text = latin1Of(head);
  const known = BINARY.find(({ begins }) => begins.test(text));
  if (known !== undefined) return known;

  // Leading zeros say nothing: copytruncate leaves them in logs.
  const parts = text.replace(/^\0+/, "").split(CONTROLS);
  const isBinary = (parts.length - 1) * TEXT_PER_RUN > parts.join("").length;
  return isBinary ? { sentence: UNKNOWN } : undefined;
}

function latin1Of(head: Uint8Array): string {
  // `Reflect.apply` is much faster here than spreading the bytes into the call.
  return String(Reflect.apply(String.fromCharCode, undefined, head.subarray(0, JUDGED_BYTES)));
}

/** Refuses a zip archive that is an office document, which the name of its first file shows. */
export function officeRefusal(firstFile: string): string | undefined {
  return /^(?:\[Content_Types\]\.xml|_rels\/|mimetype$)/.test(firstFile) ? OFFICE : undefined;
}

/** Refuses a text that is blank or a web page. Returns undefined for any other. */
export function textRefusal(beginning: string): string | undefined {
  if (beginning.trim() === "") return EMPTY;
  return /^\s*(?:<!--.*?-->\s*)?<(?:!doctype html|html|head)\b/is.test(beginning)
    ? WEB_PAGE
    : undefined;
}
