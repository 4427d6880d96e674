/** Finds the changes of leader that no recognised problem explains. */
import { during } from "../../base/index.ts";
import type { Problem } from "../../stream/protocol/index.ts";
import { type LogHistory, latestEnd } from "../history/log-history.ts";
import { NOTICE_MS } from "../read/times.ts";
import { aroundTrouble } from "./frequent-warnings.ts";

/** These say what happened to the cluster, not why. */
const EFFECTS = new Set(["no-majority", "churn"]);

/** A problem that may have caused the trouble between these times was recognised. */
export function hasCauseNear(problems: readonly Problem[], begin: number, end: number): boolean {
  const span = aroundTrouble(begin, end);
  return during(problems, span.from, span.to).some(({ kind }) => !EFFECTS.has(kind));
}

/** The last one. `isSeen`: the logs show the reign that ended. */
export function unexplainedLoss(history: LogHistory, problems: readonly Problem[]) {
  const { elections, leaders } = history;
  for (const { at, term, confidence, winner } of elections.toReversed()) {
    if (confidence !== "unknown" || winner === undefined) continue;
    const place = leaders.findLastIndex(
      (each) => each.from < at && (term === undefined || each.term !== term),
    );
    const [before, until] = [leaders[place], leaders[place + 1]?.from ?? at];
    const lost = before?.leader ?? missedBefore(history, at);
    if (lost === undefined || (before === undefined && lost === winner)) continue;
    const lostAt = Math.min(at, (before && latestEnd(before)) ?? before?.until ?? at);
    if (!hasCauseNear(problems, lostAt, until))
      return { lostLeader: lost.name, at: lostAt, until, isSeen: before !== undefined };
  }
  return undefined;
}

/** The leader that a member missed just before an election, in lines that begin too late for it. */
function missedBefore({ facts, members }: LogHistory, at: number) {
  const first = facts.find((timed) => timed.fact.lost !== undefined || timed.at > at);
  const lost = first && Math.abs(at - first.at) < NOTICE_MS && first.fact.lost;
  return members.find(({ names }) => lost && names.includes(lost));
}
