/** Joins adjacent entries that look alike in every log, so that long logs fit into few columns. */

/** The indexes of the entries that share one column of a table of logs. */
export interface LogColumn {
  readonly first: number;
  readonly last: number;
}

/** The indexes at which columns must end to keep these ranges apart from their neighbours. */
export function endsAround(ranges: readonly (LogColumn | number)[]): number[] {
  return ranges.flatMap((range) =>
    typeof range === "number" ? [range - 1, range] : [range.first - 1, range.last],
  );
}

/** Divides the indexes from `from` on into columns. One column ends at each of `ends`. */
export function joinColumns(ends: Iterable<number>, from = 1): LogColumn[] {
  const sorted = [...new Set(ends)].filter((index) => index >= from).toSorted((a, b) => a - b);
  return sorted.map((last, at) => ({ first: (sorted[at - 1] ?? from - 1) + 1, last }));
}
