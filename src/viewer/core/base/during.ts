/** Finds the items of a long list, such as incidents, whose time spans overlap a given time. */
import { memoizeWeak } from "./memoize-weak.ts";

interface Span {
  readonly from: number;
  /** The end of the span; absent if it has not ended yet. */
  readonly until?: number | undefined;
}

const BRANCHES = 16;
/** Returns one enclosing span for every `BRANCHES` items of the list. */
const buildOutline = memoizeWeak((all: readonly Span[]) =>
  Array.from({ length: Math.ceil(all.length / BRANCHES) }, (_, branch) => {
    const first = branch * BRANCHES;
    const spans = all.slice(first, first + BRANCHES);
    const ends = spans.map(({ until = Infinity }) => until);
    return { first, from: Math.min(...spans.map((span) => span.from)), until: Math.max(...ends) };
  }),
);

/**
 * Returns the items whose spans overlap the time from `from` to `to`, in their order. The search is
 * quick if neighbours in the list are mostly near in time. The list must not change afterwards,
 * because its outline is cached.
 */
export function during<Item extends Span>(all: readonly Item[], from: number, to = from): Item[] {
  const touches = (span: Span): boolean => span.from <= to && from <= (span.until ?? Infinity);
  if (all.length <= BRANCHES) return all.filter(touches);
  const found: Item[] = [];
  for (const { first } of during(buildOutline(all), from, to)) {
    found.push(...all.slice(first, first + BRANCHES).filter(touches));
  }
  return found;
}
