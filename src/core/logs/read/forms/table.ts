/** A table with a header, as CSV, as TSV or drawn with bars. Each row becomes an object. */
import { type LineForm, Placer, RECORD_LETTERS } from "./line-form.ts";
import { cellsIn } from "./table-cells.ts";
import { MESSAGE, type TableHeader, headerIn } from "./table-header.ts";

/** No message has more lines; its quotation mark is probably not closed. */
const ROW_LINES = 500;

/** Undefined unless the first lines of a file have a header. */
export function tableForm(first: readonly string[]): LineForm | undefined {
  const header = headerIn(first.slice(0, ROW_LINES));
  return header && rowsOf(header);
}

function rowsOf({ columns, separator, isPadded, lines: headerLines }: TableHeader): LineForm {
  const placer = new Placer();
  const message = columns.findIndex((name) => MESSAGE.test(name));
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
    const surplus = cells.splice(
      message < 0 ? columns.length - 1 : message,
      cells.length - columns.length + 1,
    );
    cells.splice(
      message < 0 ? columns.length - 1 : message,
      0,
      surplus.join(separator.replace("|", " | ")),
    );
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
