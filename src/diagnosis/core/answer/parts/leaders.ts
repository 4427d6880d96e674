/**
 * Words the list of leaders: one line for each leadership, and one more if nobody leads at the end.
 */
import type { ReportedHealth } from "#viewer/core/protocol/index.ts";
import { displayText } from "#viewer/core/base/index.ts";
import { type LogHistory, isUndated, between } from "../../logs/index.ts";
import type { Report } from "../report.ts";

/** The lines are made lazily, because there may be very many leaders. */
export function leaderLines(report: Report, { state, since }: Omit<ReportedHealth, "lastSigns">) {
  const { leaders, spanAt, clock, isOfLogs } = report;
  return {
    *[Symbol.iterator]() {
      for (const [place, { name, term, remark = "" }] of leaders.entries()) {
        yield `${name}${term === undefined ? "" : `, term ${term}`}${remark}: ${spanAt(place)}`;
      }
      if (state !== "no-leader" || since === undefined || leaders.length === 0) return;
      const end = isOfLogs ? "the end of the logs" : "the last message";
      yield `nobody: ${clock.exact(since)} to ${end}`;
    },
  };
}

type NamedLeader = LogHistory["namedLeaders"][number];

export function namedLeaderText({ how, name, by }: NamedLeader, when = ""): string {
  const leader = displayText(name, 100);
  if (how === "works") return `${leader} was probably the leader: it logged a leader's work.`;
  if (how === "stepped down") return `${leader} stopped leading. The logs don't show its election.`;
  if (how === "announced") return `${leader} was announced as the new leader${when}.`;
  return `${by} took ${name === by ? "itself" : leader} for the leader${when}.`;
}

/**
 * Words the last line between `from` and `to` that names a leader in the way `how`. Undefined if
 * that line no longer holds at `to`, or if its writer is in `without`.
 */
export function leaderNamed(
  { logs, clock, end }: Report,
  how: NamedLeader["how"],
  from = -Infinity,
  to = Infinity,
  without: readonly string[] = [],
): string | undefined {
  const last = between(logs?.namedLeaders ?? [], from, to).findLast((it) => it.how === how);
  if (last === undefined || without.includes(last.by) || last.until < Math.min(to, end + 1)) {
    return undefined;
  }
  return namedLeaderText(last, isUndated(last.at) ? "" : ` at ${clock.time(last.at)}`);
}

/** A sentence about who may be leading when the logs end. */
export function leaderHint(report: Report): string | undefined {
  const { outline, problems } = report;
  const doubt = outline?.lastLeaderless ?? -Infinity;
  const out = problems.flatMap(({ effect, members }) => (effect === "no-vote" ? members : []));
  const isLost = problems.some(({ kind }) => kind === "no-majority");
  return (
    (isLost ? undefined : leaderNamed(report, "works", -Infinity, Infinity, out)) ??
    leaderNamed(report, "announced", doubt) ??
    leaderNamed(report, "followed", doubt + 1)
  );
}
