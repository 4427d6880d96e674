/** Finds how a time without a majority began: whose heartbeats stopped, or who stepped down. */
import type { Finding } from "../../diagnosis/index.ts";
import { firstFrom, justAfter } from "../history/fact-index.ts";
import { isStepDown } from "../history/lost-leaders.ts";
import type { Course } from "./course.ts";

/** A member without a leader says so at least this often. */
export const REPEATED_MS = 60_000;
/** An election is won within this time. */
export const WIN_MS = 500;

/** The leader that the first candidate stopped hearing from. */
function lostLeaderAt(at: number, course: Course): string | undefined {
  const { facts, members } = course.history;
  const candidate = course.signs("no-majority").find((sign) => sign.at === at)?.by;
  const { fact } =
    facts
      .slice(firstFrom(facts, at - WIN_MS), firstFrom(facts, at + WIN_MS))
      .find(({ fact, owner }) => owner.name === candidate && fact.lost !== undefined) ?? {};
  const lost = fact?.type === "follows" && !fact.isShutDown ? fact.lost : undefined;
  const leader = members.find(({ names }) => names.includes(lost ?? ""))?.name;
  return leader === candidate ? undefined : leader;
}

/** The leader that gave up for lack of a majority, if nobody has led since. */
function steppedDownBefore(at: number, course: Course): string | undefined {
  const { facts } = course.history;
  const last = facts
    .slice(firstFrom(facts, at - REPEATED_MS), firstFrom(facts, justAfter(at)))
    .findLast(isStepDown);
  if (last === undefined) return undefined;
  const elected = course.nextWin(justAfter(last.at));
  return elected > at ? last.owner.name : undefined;
}

export function beginningOf(
  at: number,
  course: Course,
): Pick<Finding, "lostLeader" | "steppedDown"> {
  return { lostLeader: lostLeaderAt(at, course), steppedDown: steppedDownBefore(at, course) };
}
