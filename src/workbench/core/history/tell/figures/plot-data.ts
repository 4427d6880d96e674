/** Turns a series into lines to plot: messages a second, by kind, and active nodes. */
import type { Series } from "../../detect/tracks/index.ts";

interface PlotKind {
  readonly kind: string;
  /** Messages a second, for each step. */
  readonly perSecond: readonly (number | null)[];
}

export interface PlotData {
  /**
   * The x values, in ms of the source's clock: the beginning of each step, and then the end of the
   * last one. To match, each list of y values repeats its last value.
   */
  readonly at: readonly number[];
  /** Messages a second, of all kinds; null without a connection. */
  readonly perSecond: readonly (number | null)[];
  /** The most frequent kinds. */
  readonly kinds: readonly PlotKind[];
  /** The fewest active nodes in each step; null if unknown. */
  readonly active: readonly (number | null)[];
}

/** The least fraction of a step that must have passed to plot it. Earlier, its rate would jump. */
const SHORTEST_PART = 0.5;

/** Returns the lines to plot from `from` to `now`, with at most `mostKinds` kinds of message. */
export function plotDataOf(series: Series, from: number, now: number, mostKinds: number): PlotData {
  const { spanMs } = series;
  const spans: number[] = [];
  const at: number[] = [];
  const seconds: number[] = [];
  let until = from;
  for (let span = Math.floor(from / spanMs); span < series.used; span += 1) {
    const begin = Math.max(from, span * spanMs);
    const end = Math.min(now, (span + 1) * spanMs);
    if (end - begin < SHORTEST_PART * spanMs) continue;
    spans.push(span);
    at.push(begin);
    seconds.push((end - begin) / 1_000);
    until = end;
  }

  const totals = spans.map((span) => {
    let total = 0;
    for (let kind = 0; kind < series.kinds.length; kind += 1) total += series.count(kind, span);
    return total;
  });

  const active = spans.map((span) => series.active(span) ?? null);
  // A step with neither messages nor a count of active nodes had no connection.
  const isObserved = (index: number): boolean => (totals[index] ?? 0) > 0 || active[index] !== null;
  const rate = (count: number, index: number): number | null =>
    isObserved(index) ? count / (seconds[index] ?? 1) : null;
  const closed = <T>(values: readonly T[]): readonly T[] => [...values, ...values.slice(-1)];

  return {
    at: at.length === 0 ? [] : [...at, until],
    perSecond: closed(totals.map(rate)),
    kinds: mostFrequent(series, spans, mostKinds).map((kind) => ({
      kind: series.kinds[kind] ?? "",
      perSecond: closed(spans.map((span, index) => rate(series.count(kind, span), index))),
    })),
    active: closed(active),
  };
}

/** Returns the indexes of the most frequent kinds of message, the most frequent first. */
function mostFrequent(series: Series, spans: readonly number[], most: number): readonly number[] {
  const counts = series.kinds.map((_, kind) => {
    let count = 0;
    for (const span of spans) count += series.count(kind, span);
    return { kind, count };
  });

  return counts
    .filter(({ count }) => count > 0)
    .toSorted((a, b) => b.count - a.count)
    .slice(0, most)
    .map(({ kind }) => kind);
}
