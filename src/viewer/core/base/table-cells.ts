/** Splits a row of a table into its cells: CSV, TSV, or drawn with bars. */

/** Matches a bar between cells, but not the one that old etcd prints after the log level. */
const CELL_BAR = /(?<= )(?<!\.\d{6} [A-Z] )\|(?= )/;

/**
 * Returns the cells of a row, or undefined if a quoted cell continues on the next line. `isPadded`
 * allows spaces before a quoted cell.
 */
export function cellsIn(row: string, separator: string, isPadded = true): string[] | undefined {
  if (separator === "|") {
    return ` ${row.trim()} `
      .split(CELL_BAR)
      .slice(1, -1)
      .map((cell) => cell.trim());
  }

  const cells: string[] = [];
  for (let at = 0; at <= row.length;) {
    let open = at;
    if (isPadded) while (row[open] === " ") open += 1;
    let close = row[open] === '"' ? row.indexOf('"', open + 1) : open;
    while (close > open && row[close + 1] === '"') close = row.indexOf('"', close + 2);
    if (close < 0) return undefined;

    const next = row.indexOf(separator, close);
    const end = next < 0 ? row.length : next;
    const isQuoted = close > open && row.slice(close + 1, end).trim() === "";
    cells.push(isQuoted ? row.slice(open + 1, close).replaceAll('""', '"') : row.slice(at, end));
    at = end + 1;
  }

  return cells;
}
