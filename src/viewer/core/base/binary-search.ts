/**
 * Binary search: the first index from `low` for which `test` is true, or `high`. `test` must be
 * true for all later indexes, too.
 */
export function firstIndexWhere(
  low: number,
  high: number,
  test: (index: number) => boolean,
): number {
  let from = low;
  // If the search starts within the list, first narrow the range with steps that double. Such
  // callers walk along the list, so the index that they want is usually near `low`.
  let step = low === 0 ? high + 1 : 1;
  while (from + step <= high && !test(from + step - 1)) {
    from += step;
    step *= 2;
  }

  let to = Math.min(high, from + step - 1);
  while (from < to) {
    const middle = Math.floor((from + to) / 2);
    if (test(middle)) {
      to = middle;
    } else {
      from = middle + 1;
    }
  }

  return from;
}
