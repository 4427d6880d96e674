/** Makes a run smaller for as long as it breaks a law in the same way. */
import type { Violation } from "./comparisons.ts";
import { type Run, type Stream, endOf, startingAt } from "./stream.ts";

/** Shrinking stops once its trials have read this many lines. */
const LINES_LIMIT = 400_000;

export function linesIn({ streams }: Run): number {
  return streams.reduce((sum, { length }) => sum + length, 0);
}

/** `violationsOf` tries the law. The result has a violation with the same `what`. */
export function shrunk(
  run: Run,
  what: string,
  violationsOf: (run: Run) => readonly Violation[],
): Run {
  let smallest = run;
  let linesLeft = LINES_LIMIT;

  const tryStreams = (streams: readonly Stream[]): boolean => {
    const smaller = { ...run, streams };
    const lines = linesIn(smaller);
    if (linesLeft <= 0 || lines >= linesIn(smallest)) return false;
    if (streams.some(({ length }) => length === 0)) return false;
    linesLeft -= lines;
    if (!violationsOf(smaller).some((each) => each.what === what)) return false;
    smallest = smaller;
    return true;
  };

  const tryEach = (change: (stream: Stream) => Stream): boolean =>
    tryStreams(smallest.streams.map(change));

  // First the time is cut at both ends, which leaves a recording that could have been made.
  const end = (): number => Math.max(...smallest.streams.map(endOf));
  const begin = (): number => Math.min(...smallest.streams.map(([first]) => first?.at ?? 0));
  for (let step = (end() - begin()) / 2; step >= 250; step /= 2) {
    const until = end() - step;
    tryEach((stream) => stream.filter(({ at }) => at <= until));
    const from = begin() + step;
    tryEach((stream) => startingAt(stream, from));
  }

  for (let index = run.streams.length - 1; index >= 0 && smallest.streams.length > 2; index -= 1) {
    tryStreams(smallest.streams.toSpliced(index, 1));
  }

  // Then ever shorter stretches of lines are left out. The first `state` stays.
  for (let size = Math.ceil(linesIn(smallest) / 2); size >= 1; size = Math.floor(size / 2)) {
    for (const index of smallest.streams.keys()) {
      const streamNow = (): Stream => smallest.streams[index] ?? [];
      for (let until = streamNow().length; until > 1; until -= size) {
        if (linesLeft <= 0) return smallest;
        const from = Math.max(1, until - size);
        tryStreams(smallest.streams.with(index, streamNow().toSpliced(from, until - from)));
      }
    }
  }

  return smallest;
}
