/** A table with a header, as CSV, as TSV or drawn with bars. Each row becomes an object. */
import { cellsIn } from "../../../../../core/base/index.ts";
import { bestOf, hasSystemWords } from "../wrappers/records.ts";
import { weightAsWriter } from "../wrappers/writer-labels.ts";
import { type LineForm, Placer, RECORD_LETTERS, preambleOf } from "./line-form.ts";

/** No message has more lines; its quotation mark is probably not closed. */
const ROW_LINES = 500;

/** Undefined unless the first lines of a file have a header. */
export function tableForm(first: readonly string[]): LineForm | undefined {
  const header = headerIn(first.slice(0, ROW_LINES));
  if (header === undefined) return undefined;
  const { columns, separator, isPadded, lines: headerLines } = header;
  const placer = new Placer();
  const named = columns.findIndex((name) => MESSAGE.test(name));
  const message = named < 0 ? columns.length - 1 : named;
  let row: string[] = [];
  const giveUp = (): void => {
    const first = placer.line - row.length + 1;
    for (const [at, text] of row.splice(0).entries()) placer.put(text, first + at);
  };
  const form = placer.form((text) => {
    if (placer.line <= headerLines) return;
    row.push(text);
    const whole = row.length === 1 || text.includes('"') ? row.join("\n") : undefined;
    const cells = whole === undefined ? undefined : cellsIn(whole, separator, isPadded);
    if (cells === undefined && row.length < ROW_LINES && (whole ?? "").length < RECORD_LETTERS)
      return;
    if (cells === undefined || cells.length < columns.length) return giveUp();
    // A separator in a message without quotation marks.
    const surplus = cells.splice(message, cells.length - columns.length + 1);
    cells.splice(message, 0, surplus.join(separator.replace("|", " | ")));
    // Kibana writes a dash for a field that a record doesn't have.
    const entries = columns.flatMap((name, at) => {
      const cell = cells[at]?.trim() ?? "";
      return cell === "" || cell === "-" ? [] : [[name, cell]];
    });
    placer.put(JSON.stringify(Object.fromEntries(entries)), placer.line - row.length + 1);
    row = [];
  }, giveUp);
  return { ...form, isExport: true };
}

/** It may stand below a title, and have two rows. */
interface TableHeader {
  readonly columns: readonly string[];
  readonly separator: string;
  /** There are spaces around the cells. */
  readonly isPadded: boolean;
  /** How many lines come before the first row. */
  readonly lines: number;
}

const COLUMN = /^[([]?[\p{L}@_#][\p{L}\d@_.\-/()[\]"]*(?: [\p{L}\d()+-]+){0,3}$/u;
const MESSAGE = /message|msg|line|log|raw|text|content/i;
/** A row of a table in Markdown or on a terminal, and the line below its header. */
const BARS = /^\|[^|]*\|.*\|$/;
const RULE = /^[|+][-+|: ]+$/;
/** CloudWatch prints the query first. */
const PREAMBLE_LINES = 40;
const LOG_LINE = /^.*?(?:\d:\d\d:\d\d|\d{10})/;
const USUAL_NAME = /^[@_]?(?:message|msg|line|raw|content|time|timestamp|date)$/i;

/** Undefined unless a header that fits the next row comes before any line of a log. */
function headerIn(lines: readonly string[]): TableHeader | undefined {
  const top = lines.slice(0, PREAMBLE_LINES);
  const drawn = top.findIndex((text) => BARS.test(text.trimEnd()));
  if (drawn >= 0 && RULE.test(lines[drawn + 1] ?? "")) {
    const columns = cellsIn(lines[drawn] ?? "", "|") ?? [];
    return { columns, separator: "|", isPadded: false, lines: drawn + 1 };
  }
  // Excel reads this line as the choice of a separator.
  const start = lines[0]?.startsWith("sep=") ? 1 : preambleOf(lines);
  const found: TableHeader[] = [];
  for (const [below, text] of lines.slice(start, start + PREAMBLE_LINES).entries()) {
    // A title may have a time and Raft's words too, but hardly in this order.
    if (LOG_LINE.test(text) && hasSystemWords(text.replace(LOG_LINE, ""))) break;
    for (const separator of ["\t", ",", ";"]) {
      const header = headerAt(lines, start + below, separator);
      // Further down, words with commas between them may be any program's output.
      if (header && (below === 0 || header.columns.filter(weightOf).length > 1)) found.push(header);
    }
  }
  // A title that was saved from a spreadsheet has cells too.
  return bestOf(found, ({ columns }) => columns.reduce((sum, name) => sum + weightOf(name), 0));
}

function headerAt(
  lines: readonly string[],
  at: number,
  separator: string,
): TableHeader | undefined {
  const upper = namesAt(lines, at, separator);
  if (upper === undefined) return undefined;
  const next = namesAt(lines, upper.end, separator);
  const isSecond = next?.names.length === upper.names.length && !hasSystemWords(next.names.join());
  const { names, end } = isSecond ? next : upper;
  // One of two rows has groups or units.
  const columns = upper.names.map(
    (name, column) => bestOf([name, names[column] ?? ""].filter(Boolean), weightOf) ?? "",
  );
  const row = lines.slice(end).find((text) => /[^\s,;]/.test(text));
  const isPadded = [lines[at] ?? "", row ?? ""].some((text) => {
    const [first = "", second = ""] = text.replace(/^"[^"]*"/, "").split(separator, 2);
    return first.endsWith(" ") || second.startsWith(" ");
  });
  // A sentence has spaces after its commas too.
  if (lines[at]?.includes(`${separator} `) && !columns.some(weightOf)) return undefined;
  const cells = row === undefined ? undefined : cellsIn(row, separator, isPadded);
  if ((cells ?? columns).length < columns.length) return undefined;
  return { columns, separator, isPadded, lines: end };
}

/** The cells of the row that begins there, if all are names. A quoted one may have line breaks. */
function namesAt(lines: readonly string[], at: number, separator: string) {
  for (let end = at + 1; end <= Math.min(lines.length, at + PREAMBLE_LINES); end += 1) {
    const names = cellsIn(lines.slice(at, end).join(" "), separator)?.map((name) => name.trim());
    if (names === undefined) continue;
    const areNames = names.length > 1 && names.every((name) => name === "" || COLUMN.test(name));
    return areNames ? { names, end } : undefined;
  }
  return undefined;
}

/** How surely it is the name of a column in a log. */
function weightOf(name: string): number {
  if (USUAL_NAME.test(name)) return 2;
  return weightAsWriter(name) || Number(MESSAGE.test(name) || /time|date/i.test(name));
}
