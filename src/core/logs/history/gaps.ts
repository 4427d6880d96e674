/** Finds the periods that a member's own log doesn't cover, and whose logs fill in. */
import { historyEnd, isEarlier } from "../history-end.ts";
import type { LogHistory, MemberGap, TimeSpan } from "../log-history.ts";
import type { ReadLogs } from "../log-reader.ts";

export function gapsOf(
  history: Pick<LogHistory, "members" | "facts" | "clocks" | "ends">,
  { begins }: ReadLogs,
): readonly MemberGap[] {
  const { members, facts, clocks, ends } = history;
  const withLogs = members.filter(({ files }) => files.length > 0);
  const start = facts[0]?.at ?? 0;
  const last = historyEnd(history);
  const span = last - start;
  return members.flatMap((member) => {
    const others = withLogs.filter((other) => other !== member);
    const gap = (why: MemberGap["why"], ...parts: readonly TimeSpan[]): readonly MemberGap[] =>
      parts.length === 0 ? [] : [{ member, why, parts, others }];
    if (member.files.length === 0) return gap("no log", { from: start, to: last });
    const offset = clocks.get(member)?.offsetMs ?? 0;
    const from = Math.min(...member.files.map((file) => begins.get(file) ?? Infinity)) - offset;
    const to = ends.get(member) ?? Infinity;
    const vague = facts.filter(
      ({ owner, fact, time }) =>
        owner === member && fact.type === "role" && time.precisionMs >= 1_000,
    );
    return [
      ...(isEarlier(start, from, span) ? gap("begins late", { from: start, to: from }) : []),
      ...(isEarlier(to, last, span) ? gap("ends early", { from: to, to: last }) : []),
      ...gap("seconds", ...vague.map(({ at, time }) => ({ from: at, to: at + time.precisionMs }))),
    ];
  });
}
