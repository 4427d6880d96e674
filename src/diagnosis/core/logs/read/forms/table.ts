/** A table with a header, as CSV, as TSV or drawn with bars. Each row becomes an object. */
import { cellsIn } from "#viewer/core/base/index.ts";
import { bestOf, hasSystemWords } from "../wrappers/records.ts";
import { weightAsWriter } from "../wrappers/writer-labels.ts";
import { type LineForm, RecordPlacer, RECORD_LETTERS, preambleOf } from "./line-form.ts";

/** The maximum number of lines in a row. A longer row probably has an unclosed quotation mark. */
const ROW_LINES = 500;

/** Returns a converter if the file's first lines have a table header. */
export function tableForm(first: readonly string[]): LineForm | undefined {
  const header = headerIn(first.slice(0, ROW_LINES));
  if (header === undefined) return undefined;

  const { columns, separator, isPadded, lines: headerLines } = header;
  const placer = new RecordPlacer();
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
    if (cells === undefined && row.length < ROW_LINES && (whole ?? "").length < RECORD_LETTERS) {
      return;
    }

    if (cells === undefined || cells.length < columns.length) return giveUp();
    // Surplus cells come from separators in an unquoted message, so join them again.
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

/** A table's header. It may come after a title, and may have two rows. */
interface TableHeader {
  readonly columns: readonly string[];
  readonly separator: string;
  /** True if the cells are padded with spaces. */
  readonly isPadded: boolean;
  /** How many lines come before the first row. */
  readonly lines: number;
}

const COLUMN = /^[([]?[\p{L}@_#][\p{L}\d@_.\-/()[\]"]*(?: [\p{L}\d()+-]+){0,3}$/u;
const MESSAGE = /message|msg|line|log|raw|text|content/i;
/**
 * A row of a table that is drawn with bars, as in Markdown. `RULE` is the line below its header.
 */
const BARS = /^\|[^|]*\|.*\|$/;
const RULE = /^[|+][-+|: ]+$/;
/** How many lines are searched for the header. CloudWatch, for example, prints the query first. */
const PREAMBLE_LINES = 40;
const LOG_LINE = /^.*?(?:\d:\d\d:\d\d|\d{10})/;
const USUAL_NAME = /^[@_]?(?:message|msg|line|raw|content|time|timestamp|date)$/i;

/** Finds a header that fits the row below it, and comes before the first log line. */
function headerIn(lines: readonly string[]): TableHeader | undefined {
  const top = lines.slice(0, PREAMBLE_LINES);
  const drawn = top.findIndex((text) => BARS.test(text.trimEnd()));
  if (drawn >= 0 && RULE.test(lines[drawn + 1] ?? "")) {
    const columns = cellsIn(lines[drawn] ?? "", "|") ?? [];
    return { columns, separator: "|", isPadded: false, lines: drawn + 1 };
  }

  // Skip a `sep=` line, which tells Excel the separator.
  const start = lines[0]?.startsWith("sep=") ? 1 : preambleOf(lines);
  const found: TableHeader[] = [];
  for (const [below, text] of lines.slice(start, start + PREAMBLE_LINES).entries()) {
    // Stop at the first log line: a time followed by a system's words. Titles rarely look like
    // that.
    if (LOG_LINE.test(text) && hasSystemWords(text.replace(LOG_LINE, ""))) break;
    for (const separator of ["\t", ",", ";"]) {
      const header = headerAt(lines, start + below, separator);
      // Below the first line, require two known column names: any output may have words and commas.
      if (header && (below === 0 || header.columns.filter(weightOf).length > 1)) found.push(header);
    }
  }

  // Pick the most plausible header, because a title saved from a spreadsheet has cells too.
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

  // In a two-row header, one row has only groups or units. Take the better name for each column.
  const columns = upper.names.map(
    (name, column) => bestOf([name, names[column] ?? ""].filter(Boolean), weightOf) ?? "",
  );
  const row = lines.slice(end).find((text) => /[^\s,;]/.test(text));

  const isPadded = [lines[at] ?? "", row ?? ""].some((text) => {
    const [first = "", second = ""] = text.replace(/^"[^"]*"/, "").split(separator, 2);
    return first.endsWith(" ") || second.startsWith(" ");
  });

  // With spaces after the separators and no known column name, this is probably a sentence.
  if (lines[at]?.includes(`${separator} `) && !columns.some(weightOf)) return undefined;
  const cells = row === undefined ? undefined : cellsIn(row, separator, isPadded);
  if ((cells ?? columns).length < columns.length) return undefined;

  return { columns, separator, isPadded, lines: end };
}

/** The cells of the row at line `at`, if all look like column names. A row may span lines. */
function namesAt(lines: readonly string[], at: number, separator: string) {
  for (let end = at + 1; end <= Math.min(lines.length, at + PREAMBLE_LINES); end += 1) {
    const names = cellsIn(lines.slice(at, end).join(" "), separator)?.map((name) => name.trim());
    if (names === undefined) continue;
    const areNames = names.length > 1 && names.every((name) => name === "" || COLUMN.test(name));
    return areNames ? { names, end } : undefined;
  }
  return undefined;
}

/** Scores how likely `name` is to be the name of a column in a log export. */
function weightOf(name: string): number {
  if (USUAL_NAME.test(name)) return 2;
  return weightAsWriter(name) || Number(MESSAGE.test(name) || /time|date/i.test(name));
}
