/** Finds the periods that a member's own log doesn't cover, and whose logs fill in. */
import type { LogMember } from "../place/members/members.ts";
import { CLOCK_ERROR_MS, SETTLE_MS } from "../read/times.ts";
import type { Lives } from "./lives.ts";
import { type LogHistory, type MemberGap, type TimeSpan, historyEnd } from "./log-history.ts";
import type { LeadershipSources } from "./open-leadership.ts";

export function gapsOf(sources: LeadershipSources): readonly MemberGap[] {
  const { members, facts, begins, ends } = sources;
  const start = facts[0]?.at ?? 0;
  const last = historyEnd(sources);

  // Allow some slack: even logs that were collected together don't end at the same instant.
  const isEarlier = (at: number, other: number): boolean =>
    at < other - Math.max(CLOCK_ERROR_MS, (last - start) / 100);
  const beginOf = (member: LogMember): number => begins.get(member) ?? Infinity;
  const endOf = (member: LogMember): number => ends.get(member) ?? Infinity;
  const coarse = facts.filter(
    (each) => each.time.precisionMs >= 1_000 && each.fact.type === "role",
  );

  return members.all.flatMap((member) => {
    const gap = (
      why: MemberGap["why"],
      parts: readonly TimeSpan[],
      fillsIn: (other: LogMember) => boolean = () => true,
    ): readonly MemberGap[] => {
      if (parts.length === 0) return [];
      const others = [...begins.keys()].filter((other) => other !== member && fillsIn(other));
      return [{ member, why, parts, others }];
    };
    if (member.files.length === 0) return gap("no log", [{ from: start, to: last }]);

    const from = beginOf(member);
    const to = endOf(member);
    const vague = coarse.filter(({ owner }) => owner === member);
    const seconds = vague.map(({ at, time }) => ({ from: at, to: at + time.precisionMs }));

    // A log without any time has no beginning.
    const late = from < Infinity && isEarlier(start, from) ? [{ from: start, to: from }] : [];
    const early = isEarlier(to, last) ? [{ from: to, to: last }] : [];

    return [
      ...gap("begins late", late, (other) => isEarlier(beginOf(other), from)),
      ...gap("ends early", early, (other) => isEarlier(to, endOf(other))),
      ...gap("seconds", seconds),
    ];
  });
}

/**
 * Finds the periods that no log covers, oldest first. Each ends where a log begins. This happens
 * when only the tail of each log was collected: a dead member's lines are old, a survivor's are
 * new, and the trouble began in between.
 */
export function uncoveredIn(begins: LogHistory["begins"], lives: Lives): readonly TimeSpan[] {
  const logs = [...begins].filter(([, at]) => at < Infinity).toSorted(([, a], [, b]) => a - b);
  return logs.flatMap(([late, to], index) => {
    // A log that begins with its member's start lacks nothing.
    if (lives.nextStart(late, to - 1) < to + SETTLE_MS) return [];
    const from = Math.max(
      ...logs.slice(0, index).map(([member, begin]) => Math.max(begin, lives.lastLine(member, to))),
    );
    return index > 0 && to - from > SETTLE_MS ? { from, to } : [];
  });
}
