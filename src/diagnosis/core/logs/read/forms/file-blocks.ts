/** Cuts a file that arrives in parts into blocks of whole lines, with one record in each line. */
import { HEADER_WORDS, LineBlock, MARK, wordSearch } from "../search/line-block.ts";
import { LINE_END } from "../search/word-search.ts";
import type { Assumption } from "../unread-lines.ts";
import { titlesIn } from "./excerpt-titles.ts";
import { fieldLinesForm } from "./field-lines.ts";
import { endWithBreaks } from "../wrappers/html-breaks.ts";
import { isJsonDocument, jsonDocumentForm } from "./json/json-document.ts";
import { LINE_LIMIT, LineCutter } from "./line-cutter.ts";
import { type LineForm, preambleOf } from "./line-form.ts";
import { withTrimmedLines, withoutPadding } from "./padding.ts";
import { reflowedJsonForm } from "./json/reflowed-json.ts";
import { rsyslogDebugForm } from "./rsyslog-debug.ts";
import { tableForm } from "./table.ts";
import { terminalCopyForm } from "./terminal-copy.ts";

/** What `tail`, `kubectl cluster-info dump` and Ansible print before each file, pod or host. */
const HEADER = new RegExp(
  String.raw`^(?:==> (.+) <==|==== START logs for container \S+ of pod \S+/(\S+) ====|` +
    String.raw`(\S+) \| (?:CHANGED|SUCCESS|FAILED) \| rc=\d+ >>|ok: \[(\S+)\] => ?\{?)\n`,
  "gm",
);
/** How many characters at the start of a file are examined to detect its format. */
const BEGINNING = 65_536;
const PART_BYTES = 1_048_576;

interface BlockReader {
  /** True if the file isn't being followed. A short file is then delivered as one block. */
  readonly isWhole: boolean;
  readonly onBlock: (block: LineBlock) => void;
  /** Called for a header line, which names the file, pod or host of the lines below it. */
  readonly onHeader: (name: string) => void;
  /** Returns the trailing part of `lines` that must be held back until more lines arrive. */
  readonly heldBack: (lines: string) => string;
}

export class FileBlocks {
  readonly #reader: BlockReader;
  readonly #search = wordSearch();
  readonly #decoder = new TextDecoder();
  /** Absent until the first whole line has shown the file's form. */
  #cutter: LineCutter | undefined;
  #form: LineForm | undefined;
  #titles: ReadonlyMap<string, string> | undefined;
  #waiting = "";

  constructor(reader: BlockReader) {
    this.#reader = reader;
  }

  get objectEnd(): LineCutter["objectEnd"] {
    return this.#cutter?.objectEnd;
  }

  /** Reports to `assume` whether lines were joined or truncated so far, or may need joining. */
  report(assume: (kind: Assumption, detail?: string) => void): void {
    const { wrapsAt, mayWrap } = this.#form ?? {};
    if (wrapsAt) assume("wrapped", `${wrapsAt}`);
    if (mayWrap) assume("unjoined");
    if (this.#cutter?.longLines) assume("length", `${LINE_LIMIT / 1e6} MB`);
  }

  get doubts(): readonly Assumption[] {
    return this.#form?.doubts?.() ?? [];
  }

  get isExport(): boolean {
    return this.#form?.isExport === true;
  }

  /**
   * Adds the next part of the file. For speed, only the lines at both ends of a byte array are
   * decoded, unless the lines between them need splitting or joining.
   */
  add(part: Uint8Array | string): void {
    if (typeof part === "string") return this.#addText(part);
    const from = this.#cutter === undefined ? BEGINNING : 0;
    const last = part.lastIndexOf(LINE_END) + 1;
    const first = part.indexOf(LINE_END, from) + 1 || last;
    this.#addBytes(part.subarray(0, first));
    const isPlain = this.#cutter?.isIdle && this.#form === undefined && this.#waiting === "";
    const block = isPlain ? new LineBlock(part.subarray(first, last), this.#search) : undefined;
    const isRegular = block !== undefined && !needsCutting(block);
    if (isRegular) this.#give(block);
    this.#addBytes(part.subarray(isRegular ? last : first));
  }

  end(): void {
    this.#addText(this.#decoder.decode(), true);
    const rest =
      this.#inForm(this.#cutter?.end() ?? "") + withTrimmedLines(this.#form?.end() ?? "");
    this.#read(this.#waiting + rest);
  }

  #addBytes(bytes: Uint8Array): void {
    // Pass small parts, because the cutter truncates a long line only at the end of a part.
    for (let at = 0; at < bytes.length; at += PART_BYTES) {
      this.#addText(this.#decoder.decode(bytes.subarray(at, at + PART_BYTES), { stream: true }));
    }
  }

  #addText(part: string, isLast = false): void {
    let text = part;
    if (this.#cutter === undefined) {
      text = this.#waiting + part;
      this.#waiting = "";
      const isDue = !this.#reader.isWhole && /[\r\n]/.test(text.trimStart());
      if (!isDue && !isLast && text.length <= BEGINNING) {
        this.#waiting = text;
        return;
      }
      this.#cutter = this.#begin(text.slice(0, BEGINNING));
    }

    const lines = this.#waiting + this.#inForm(this.#cutter.add(text));
    this.#waiting = isLast ? lines : this.#reader.heldBack(lines);
    this.#read(lines.slice(0, lines.length - this.#waiting.length));
  }

  #begin(beginning: string): LineCutter {
    const padded = beginning.replace(/^\u{feff}/u, "").split(/\r\n?|\n/);
    if (padded.length > 1 && (beginning.length === BEGINNING || padded.at(-1) === "")) padded.pop();
    const lines = padded.map(withoutPadding);
    const output = lines.slice(preambleOf(lines));
    const isDocument = isJsonDocument(output);

    this.#form = isDocument
      ? jsonDocumentForm()
      : (fieldLinesForm(output) ??
        rsyslogDebugForm(lines) ??
        reflowedJsonForm(padded) ??
        tableForm(lines));

    const titles = this.#form ? undefined : titlesIn(lines);
    if (titles?.size) this.#titles = titles;
    const hasBreaks = this.#form === undefined && endWithBreaks(output);
    if (!hasBreaks) this.#form ??= terminalCopyForm(padded);

    return new LineCutter(isDocument, hasBreaks);
  }

  /** Converts the lines to records, and trims them: first, unless the form joins folded lines. */
  #inForm(text: string): string {
    const form = this.#form;
    if (form === undefined) return withTrimmedLines(text);

    const convert = (lines: string): string => form.add(lines.split("\n").slice(0, -1));
    return form.needsPadding ? withTrimmedLines(convert(text)) : convert(withTrimmedLines(text));
  }

  #read(text: string): void {
    const titled = (line: string): string =>
      this.#titles?.has(line) ? `==> ${this.#titles.get(line)} <==` : line;
    const lines = this.#titles ? text.split("\n").map(titled).join("\n") : text;
    let from = 0;
    const headers = HEADER_WORDS.some((word) => lines.includes(word)) ? lines.matchAll(HEADER) : [];
    for (const header of headers) {
      this.#give(new LineBlock(lines.slice(from, header.index), this.#search));
      this.#reader.onHeader(header.slice(1).join(""));
      from = header.index + header[0].length;
    }

    this.#give(new LineBlock(lines.slice(from), this.#search));
  }

  #give(block: LineBlock): void {
    if (block.bytes.length > 0) this.#reader.onBlock(block);
  }
}

function needsCutting({ found: { marks, marked } }: LineBlock): boolean {
  return (marks & MARK.irregular) !== 0 || marked.some(({ from, to }) => to - from > LINE_LIMIT);
}
