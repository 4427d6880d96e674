/** Picks the shapes of warnings and errors that say most about a time. None is called a cause. */
import { groupBy } from "../../base/index.ts";
import type { LogHistory, TimeSpan } from "../history/log-history.ts";
import type { LinePlace } from "../read/log-reader.ts";
import { NOTICE_MS, REPEAT_MS } from "../read/times.ts";
import type { ShapeTally, WarningBurst } from "../read/warnings/warning-collector.ts";

/** The place is that of its first line in the time asked for. */
export interface FrequentWarning extends LinePlace {
  /** Its shape; or its message, if there is only one line. */
  readonly text: string;
  readonly isFatal: boolean;
  /** `at` is that of the line before. */
  readonly isUndated: boolean;
  readonly count: number;
  /** The count includes some lines from just outside that time. */
  readonly isRough: boolean;
  readonly files: number;
  readonly at: number | undefined;
  /** The logs have no such line from before. */
  readonly isNew: boolean;
  /** In its file, later lines stand above it. */
  readonly isNewestFirst: boolean;
}

const SHOWN = 5;
const ALWAYS = { from: -Infinity, to: Infinity };

/** The time whose warnings may explain trouble from `from` to `to`. */
export function aroundTrouble(from: number, to: number): TimeSpan {
  return { from: Math.floor((from - REPEAT_MS) / 1_000) * 1_000, to: to + NOTICE_MS };
}

/** Logs without a line about Raft have only their warnings. */
type WarningSources = Pick<LogHistory, "warnings" | "newestFirst"> &
  Partial<Pick<LogHistory, "members" | "clocks" | "elections" | "leaders">>;

/** Fatal lines first, then the shapes that are new in that time, each by count. */
export function frequentWarnings(
  { warnings, newestFirst, members = [], clocks, elections, leaders }: WarningSources,
  span: TimeSpan = ALWAYS,
): readonly FrequentWarning[] {
  const offsetOf = (file: string): number => {
    const [writer, other] = members.filter(({ files }) => files.includes(file));
    return (writer !== undefined && other === undefined && clocks?.get(writer)?.offsetMs) || 0;
  };
  // Until a new cluster has elected its leader, members routinely complain of each other.
  const first = elections?.[0];
  const isStart = first?.cause === "cluster-started" && first.winner !== undefined;
  const startedAt = (isStart ? leaders?.[0]?.from : undefined) ?? -Infinity;
  return [...groupBy(warnings, ({ shape }) => shape).values()]
    .flatMap((tallies) => within(tallies, span, offsetOf, startedAt))
    .toSorted((a, b) => +b.isFatal - +a.isFatal || +b.isNew - +a.isNew || b.count - a.count)
    .slice(0, SHOWN)
    .map((each) => ({ ...each, isNewestFirst: newestFirst.has(each.file) }));
}

function within(
  tallies: readonly ShapeTally[],
  span: TimeSpan,
  offsetOf: (file: string) => number,
  startedAt: number,
): readonly Omit<FrequentWarning, "isNewestFirst">[] {
  let first: { tally: ShapeTally; burst: WarningBurst; at: number | undefined } | undefined;
  let [count, total, isRough, isNew] = [0, 0, false, true];
  const files = new Set<string>();
  for (const tally of tallies) {
    const offset = offsetOf(tally.file);
    for (const burst of tally.bursts) {
      // A line without any time may be of every time.
      const { from = span.from + offset, to = from } = burst;
      total += burst.count;
      if (!tally.isFatal && (burst.to ?? Infinity) - offset <= startedAt) continue;
      isNew &&= from - offset >= span.from;
      if (to - offset < span.from || from - offset > span.to) continue;
      count += burst.count;
      isRough ||= from - offset < span.from || to - offset > span.to;
      files.add(tally.file);
      const at = burst.from === undefined ? undefined : from - offset;
      if (first === undefined || (at ?? Infinity) < (first.at ?? Infinity))
        first = { tally, burst, at };
    }
  }
  if (first === undefined) return [];
  const { file, shape, message, isFatal, isUndated, bursts } = first.tally;
  // Only the first message of a file is kept.
  const text = total === 1 || (isFatal && first.burst === bursts[0]) ? message : shape;
  const { line } = first.burst;
  return [
    {
      file,
      line,
      text,
      isFatal,
      isUndated,
      count,
      isRough,
      files: files.size,
      at: first.at,
      isNew,
    },
  ];
}
