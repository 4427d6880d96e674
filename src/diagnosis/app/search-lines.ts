/** Finds a text in all lines of all logs, part by part, so that the page stays quick. */
import type { OpenedLogs } from "./opened-logs.ts";
import { LineTimes, type TimedLine } from "./raft-lines.ts";

export interface SearchProgress {
  readonly lines: readonly TimedLine[];
  readonly searched: number;
  readonly isDone: boolean;
  /** Some log has more matches than are listed. */
  readonly isCut: boolean;
}

/** The most matches that are listed from each file. */
const FOUND_LIMIT = 1_000;
const PART_LINES = 10_000;

export async function* searchLines(
  { history, lines }: OpenedLogs,
  text: string,
): AsyncGenerator<SearchProgress> {
  const wanted = text.toLowerCase();
  const times = new LineTimes(history);
  const found: TimedLine[] = [];
  let isCut = false;
  let searched = 0;

  const progress = (isDone: boolean): SearchProgress => {
    // The sort is stable, so lines with the same time keep their order.
    return { lines: found.toSorted((a, b) => a.at - b.at), searched, isDone, isCut };
  };
  for (const file of times.files) {
    let count = 0;
    for (let from = 1; count <= FOUND_LIMIT; from += PART_LINES) {
      const part = await lines(file, from, from + PART_LINES - 1);
      for (const line of part) {
        if (!line.text.toLowerCase().includes(wanted)) continue;
        count += 1;
        if (count > FOUND_LIMIT) break;
        const timed = times.of(file, line);
        if (timed !== undefined) found.push(timed);
      }

      searched += part.length;
      if (part.length < PART_LINES) break;

      yield progress(false);
    }

    isCut ||= count > FOUND_LIMIT;
  }

  yield progress(true);
}
