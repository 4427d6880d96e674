/** Finds the periods that a member's own log doesn't cover, and whose logs fill in. */
import type { Clocks } from "../place/clocks/clocks.ts";
import {
  type LogHistory,
  type MemberGap,
  type TimeSpan,
  historyEnd,
  isEarlier,
} from "./log-history.ts";
import type { ReadLogs } from "../read/log-reader.ts";
import type { LogMember } from "../place/members/members.ts";
import type { Lives } from "./lives.ts";

/** Followers may take this long to notice anything. */
const SLIGHT_MS = 5_000;

export function gapsOf(
  history: Pick<LogHistory, "members" | "facts" | "clocks" | "ends">,
  logs: ReadLogs,
): readonly MemberGap[] {
  const { members, facts, clocks, ends } = history;
  const withLogs = members.filter(({ files }) => files.length > 0);
  const start = facts[0]?.at ?? 0;
  const last = historyEnd(history);
  const span = last - start;
  const beginOf = (member: LogMember): number => beginOfFiles(member, clocks, logs);
  const endOf = (member: LogMember): number => ends.get(member) ?? Infinity;
  const coarse = facts.filter(
    (each) => each.time.precisionMs >= 1_000 && each.fact.type === "role",
  );
  return members.flatMap((member) => {
    const gap = (
      why: MemberGap["why"],
      parts: readonly TimeSpan[],
      fillsIn: (other: LogMember) => boolean = () => true,
    ): readonly MemberGap[] => {
      if (parts.length === 0) return [];
      const others = withLogs.filter((other) => other !== member && fillsIn(other));
      return [{ member, why, parts, others }];
    };
    if (member.files.length === 0) return gap("no log", [{ from: start, to: last }]);
    const [from, to] = [beginOf(member), endOf(member)];
    const vague = coarse.filter(({ owner }) => owner === member);
    // A log without any time has no beginning.
    const late = from < Infinity && isEarlier(start, from, span) ? [{ from: start, to: from }] : [];
    const early = isEarlier(to, last, span) ? [{ from: to, to: last }] : [];
    return [
      ...gap("begins late", late, (other) => isEarlier(beginOf(other), from, span)),
      ...gap("ends early", early, (other) => isEarlier(to, endOf(other), span)),
      ...gap(
        "seconds",
        vague.map(({ at, time }) => ({ from: at, to: at + time.precisionMs })),
      ),
    ];
  });
}

/** Infinite if none of its files has a time. */
function beginOfFiles(member: LogMember, clocks: Clocks, { begins }: ReadLogs): number {
  const written = Math.min(...member.files.map((file) => begins.get(file) ?? Infinity));
  return written - (clocks.get(member)?.offsetMs ?? 0);
}

/**
 * Finds the times that no log covers. In the last lines of each log, those of a dead member are
 * old and those of a survivor are new, and the trouble began in between.
 */
export function uncoveredIn(
  writers: readonly LogMember[],
  coverage: LogHistory["coverage"],
  lives: Lives,
): Pick<LogHistory, "coverage" | "begins" | "uncovered"> {
  const begins = new Map(
    writers.map((member) => [member, coverage.get(member.name)?.stretches[0]?.from ?? Infinity]),
  );
  return { coverage, begins, uncovered: uncoveredSpans(begins, lives) };
}

/** In the order of time. Each ends where a log begins. */
function uncoveredSpans(begins: LogHistory["begins"], lives: Lives): readonly TimeSpan[] {
  const logs = [...begins].filter(([, at]) => at < Infinity).toSorted(([, a], [, b]) => a - b);
  return logs.flatMap(([late, to], index) => {
    // A log that begins with its member's start lacks nothing.
    if (lives.nextStart(late, to - 1) < to + SLIGHT_MS) return [];
    const from = Math.max(
      ...logs.slice(0, index).map(([member, begin]) => Math.max(begin, lives.lastLine(member, to))),
    );
    return index > 0 && to - from > SLIGHT_MS ? { from, to } : [];
  });
}
