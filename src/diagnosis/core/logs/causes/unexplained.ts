/**
 * Finds trouble that no problem explains, and the warnings near it, which need not be its cause.
 */
import { groupBy, during } from "#viewer/core/base/index.ts";
import { type LogHistory, type TimeSpan, latestEnd, mayHaveLedOn } from "../history/log-history.ts";
import { silenceTells } from "../place/coverage.ts";
import type { LinePlace } from "../read/log-reader.ts";
import { NOTICE_MS, QUIET_MS, REPEAT_MS } from "../read/times.ts";
import type { WarningLine } from "../read/warnings/warning-line.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { type MemberLines, outsidersIn } from "./outsiders.ts";

/** A group of similar warnings. Its place is that of the first one in the requested time span. */
export interface FrequentWarning extends LinePlace {
  /** The pattern that the lines share, or the message itself if there is only one line. */
  readonly text: string;
  readonly isFatal: boolean;
  readonly level: WarningLine["level"];
  /** The line has no time of its own, so `at` is the time of the line before it. */
  readonly isUndated: boolean;
  readonly count: number;
  /** The count includes some lines from just outside the time span. */
  readonly isRough: boolean;
  readonly files: number;
  readonly at: number | undefined;
  /** The logs have no such warning before the time span. */
  readonly isNew: boolean;
  /**
   * The warning is outdated: no trouble is visible, and it was followed by an election win, a
   * restart of its writer or a long silence.
   */
  readonly isOver: boolean;
  /** The warning's file lists its newest lines first. */
  readonly isNewestFirst: boolean;
  /** The program or host that wrote the warning, unless that is a member. */
  readonly outsider: string | undefined;
}

const SHOWN = 5;
const ALWAYS = { from: -Infinity, to: Infinity };

/** The time span in which to look for warnings that may explain trouble from `from` to `to`. */
export function aroundTrouble(from: number, to: number): TimeSpan {
  return { from: Math.floor((from - REPEAT_MS) / 1_000) * 1_000, to: to + NOTICE_MS };
}

/** Most fields are optional, because logs without a line about Raft have only their warnings. */
type WarningSources = Pick<LogHistory, "warnings" | "newestFirst"> &
  Partial<Pick<LogHistory, "members" | "clocks" | "elections" | "leaders" | "events">> &
  Partial<Pick<LogHistory, "coverage" | "allGroups">> &
  MemberLines;

/**
 * The most notable warnings in a time span: fatal ones first, then new ones, then by count. Other
 * programs' warnings follow the members', and outdated ones come last.
 */
export function frequentWarnings(
  sources: WarningSources,
  span: TimeSpan = ALWAYS,
): readonly FrequentWarning[] {
  const { warnings, newestFirst, members = [], clocks, elections, leaders, events } = sources;
  const isLed = sources.allGroups !== undefined || leaders?.some((it) => it.until === undefined);

  const writerOf = (file: string) => {
    const [writer, other] = members.filter(({ files }) => files.includes(file));
    return other === undefined ? writer : undefined;
  };

  const wonAt = leaders?.findLast(({ isHearsay }) => !isHearsay)?.from ?? -Infinity;
  const restarts = new Map(
    events?.filter(({ type }) => type === "restarted").map(({ member, until }) => [member, until]),
  );

  // Until a new cluster has elected its leader, members routinely complain of each other.
  const first = elections?.[0];
  const isStart = first?.cause === "cluster-started" && first.winner !== undefined;
  const startedAt = (isStart ? leaders?.[0]?.from : undefined) ?? -Infinity;
  const outsiderOf = outsidersIn(sources);
  const alike = groupBy(warnings, (tally) => `${outsiderOf(tally) ?? ""}\n${tally.shape}`);

  const shapes = [...alike.values()].flatMap((tallies) => {
    const all = tallies.flatMap((tally) => {
      const writer = writerOf(tally.file);
      const offset = (writer && clocks?.get(writer)?.offsetMs) ?? 0;
      const closedAt = Math.max(wonAt, (writer && restarts.get(writer)) ?? -Infinity);

      // Rule 2: while there is a leader, a warning is over once it has not been repeated for long.
      const log =
        isLed && writer && !tally.isFatal ? sources.coverage?.get(writer.name) : undefined;
      const lastAt = (tally.bursts.at(-1)?.to ?? Infinity) - offset;

      const hasFaded = silenceTells(
        log,
        Math.max(lastAt, log?.timeRanges[0]?.from ?? 0),
        lastAt + QUIET_MS,
      );

      return tally.bursts.map((burst) => {
        // A line without a time could be from any time, so place it inside the span.
        const { from = span.from + offset, to = from } = burst;
        const isRoutine = !tally.isFatal && (burst.to ?? Infinity) - offset <= startedAt;
        const at = burst.from === undefined ? undefined : from - offset;
        // In a log of whole seconds, the last timeout and the win often have the same time.
        const endedAt = (burst.to ?? Infinity) - offset;
        const isClosed = endedAt < closedAt || (endedAt === wonAt && !tally.isFatal);
        const isOver = !tally.isUndated && (hasFaded || isClosed);
        return { tally, burst, at, from: from - offset, to: to - offset, isRoutine, isOver };
      });
    });

    const near = all.filter((one) => !one.isRoutine && one.to >= span.from && one.from <= span.to);
    if (near.length === 0) return [];

    const { tally, burst, at } = near.reduce((a, b) =>
      (b.at ?? Infinity) < (a.at ?? Infinity) ? b : a,
    );

    // The exact message is stored only for a warning's first occurrence in each file.
    const isKept = burst === tally.bursts[0] && (tally.isFatal || (!all[1] && burst.count === 1));
    return {
      file: tally.file,
      line: burst.line,
      text: isKept ? tally.message : tally.shape,
      isFatal: tally.isFatal,
      level: tally.level,
      isUndated: tally.isUndated,
      count: near.reduce((sum, each) => sum + each.burst.count, 0),
      isRough: near.some(({ from, to }) => from < span.from || to > span.to),
      files: new Set(near.map((each) => each.tally.file)).size,
      at,
      isNew: all.every(({ from, isRoutine }) => isRoutine || from >= span.from),
      isOver: span === ALWAYS && near.every(({ isOver }) => isOver),
      isNewestFirst: newestFirst.has(tally.file),
      outsider: outsiderOf(tally),
    };
  });

  shapes.sort(
    (a, b) =>
      +a.isOver - +b.isOver ||
      +(a.outsider !== undefined) - +(b.outsider !== undefined) ||
      +b.isFatal - +a.isFatal ||
      +b.isNew - +a.isNew ||
      b.count - a.count,
  );

  return shapes.slice(0, SHOWN);
}

/** Kinds of problem that say what happened to the cluster, but not why. */
const EFFECTS = new Set(["no-majority", "churn"]);

/** Whether a recognised problem may have caused the trouble between `begin` and `end`. */
export function hasCauseNear(problems: readonly Problem[], begin: number, end: number): boolean {
  const span = aroundTrouble(begin, end);
  return during(problems, span.from, span.to).some(({ kind }) => !EFFECTS.has(kind));
}

/**
 * Finds the last loss of a leader that has no known cause. `isSeen` in the result says whether the
 * logs show when that leadership ended.
 */
export function unexplainedLoss(history: LogHistory, problems: readonly Problem[]) {
  const { elections } = history;
  // A member that gives up its own one-member cluster has lost nothing.
  const leaders = history.leaders.filter(({ isAlone }) => !isAlone);
  for (const { at, term, confidence, winner, earlierLoss } of elections.toReversed()) {
    if ((earlierLoss?.confidence ?? confidence) !== "unknown" || winner === undefined) continue;
    const place = leaders.findLastIndex(
      (each) => each.from < at && (term === undefined || each.term !== term),
    );
    const before = leaders[place];
    const until = leaders[place + 1]?.from ?? at;
    if (before === undefined) continue;

    const lostAt = Math.min(at, latestEnd(before) ?? before.until ?? at);
    const isSeen = before.until === lostAt && !before.isEndNoticed && !mayHaveLedOn(before);
    if (!hasCauseNear(problems, lostAt, until)) {
      return { lostLeader: before.leader.name, at: lostAt, until, isSeen };
    }
  }

  return undefined;
}
