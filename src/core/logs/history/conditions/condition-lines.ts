/** Picks the lines that tell of a condition, and finds whom each is about. */
import { extended } from "../../../base/index.ts";
import { KINDS, type ProblemKind } from "../../../diagnosis/index.ts";
import { type Claim, withBlame, withLockout } from "./blame.ts";
import type { Course } from "../../diagnose/course.ts";
import { isUnlisted, knowsNobody } from "./unlisted.ts";
import { type TimedSign, plainSign } from "../../read/records/sign-record.ts";
import { isHint, isProbable } from "../../read/signs/sign.ts";
import { CLOCK_ERROR_MS, EXIT_MS, NOTICE_MS } from "../../read/times.ts";
import { firstFrom } from "../fact-index.ts";

export function linesOf(kind: ProblemKind, course: Course): readonly Claim[] {
  const { blames } = KINDS[kind];
  if (blames === undefined) return [];
  const lines = [...course.signs(kind), ...(kind === "removed" ? unawareOfRemoval(course) : [])]
    .toSorted((a, b) => a.at - b.at)
    .map((timed) => dated(timed, course))
    .filter((timed) => !isRefuted(kind, timed, course))
    .map((timed) => extended(plainSign(timed), partiesOf(kind, timed, course)));
  if (blames === "odd end") return withBlame(lines, course);
  return blames === "locked out" ? withLockout(lines, course) : lines;
}

function partiesOf(
  kind: ProblemKind,
  timed: TimedSign,
  course: Course,
): Pick<Claim, "member" | "other"> {
  const { sign, by, peer } = timed;
  if (KINDS[kind].blames === "cluster") return { member: undefined, other: undefined };
  // Every member logs an alarm, also the one that it is about.
  if (kind === "quota")
    return {
      member: course.history.habits.sharesAlarms ? undefined : (peer ?? by),
      other: undefined,
    };
  if (sign.peer === undefined || sign.isOwn) return { member: by, other: peer };
  return callsItself(timed, course)
    ? { member: by, other: undefined }
    : { member: peer, other: by };
}

/** Its log has the other end of that handshake too, from its own host. */
function callsItself({ sign, by, peer = "", at }: TimedSign, course: Course): boolean {
  if (sign.kind !== "certificate" || sign.basis || course.isMember(peer)) return false;
  const all = course.signs(sign.kind);
  return all
    .slice(firstFrom(all, at - CLOCK_ERROR_MS), firstFrom(all, at + CLOCK_ERROR_MS))
    .some((each) => each.by === by && each.sign.isOwn && each.sign.peer && !each.peer);
}

/** A server that was removed may never learn of it, and only say that it has no leader. */
function unawareOfRemoval(course: Course): readonly TimedSign[] {
  const removals = course.history.events.filter(({ type }) => type === "removed");
  if (removals.length === 0) return [];
  const shutdowns = course.signs("unreachable").filter(({ sign }) => sign.detail === "shutdown");
  return course.signs("no-majority").flatMap((timed) => {
    const { by, at, sign } = timed;
    if (sign.detail !== undefined || sign.basis === "supporting") return [];
    const started = course.last(`start ${by}`, at);
    const isInRun = (each: { readonly at: number }): boolean => started < each.at && each.at <= at;
    const isOut =
      course.statusAt(by, at)?.life === "absent" &&
      course.reignAt(at) !== undefined &&
      removals.some((each) => each.member.name === by && isInRun(each)) &&
      !shutdowns.some((each) => each.by === by && isInRun(each));
    return isOut ? { ...plainSign(timed), sign: { kind: "removed", detail: "unaware" } } : [];
  });
}

/** A crash without a time of its own happened when the others lost the member, if they say so. */
function dated(timed: TimedSign, course: Course): TimedSign {
  const { sign, by, at } = timed;
  if (!sign.isUndated || course.statusAt(by, at)?.life === "down") return timed;
  const restart = course.nextAfterLine(`start ${by}`, timed, at);
  const down = course.downtimesOf(by).find((downtime) => downtime.at > at && downtime.at < restart);
  return down === undefined
    ? timed
    : { ...plainSign(timed), at: down.at, lastAt: down.at, sign: { ...sign, isUndated: false } };
}

/** The rest of its writer's log shows that the line is harmless. */
function isRefuted(kind: ProblemKind, timed: TimedSign, course: Course): boolean {
  const { sign, by, at, lastAt } = timed;
  if (sign.isFatal || sign.needsDowntime) {
    const restart = course.nextAfterLine(`start ${by}`, timed, at);
    // A process that goes on has not crashed.
    if (sign.isFatal && course.next(`writes ${by}`, lastAt + EXIT_MS) < restart) return true;
    const isDown = course.statusAt(by, restart === at ? at - 1 : at)?.life === "down";
    const isLastWord =
      course.reigns.length === 0 && (isHint(sign) || course.endOf(by) <= lastAt + EXIT_MS);
    if (sign.needsDowntime && !isDown && !isLastWord) return true;
  }
  if (sign.unlessAt !== undefined) return !isUnlisted(timed, course);
  if (sign.detail === "sole voter") return course.next(`alone ${by}`, at) === Infinity;
  // Without a leader every request is late.
  if (kind === "slow-disk") return isProbable(sign) && course.isAlone(by, at);
  // A recovery that fails has changed nothing.
  if (KINDS[kind].ends === "moment")
    return course
      .signs(kind)
      .some((end) => end.sign.isOver && end.by === by && end.at >= at && end.at <= at + NOTICE_MS);
  if (KINDS[kind].fault === undefined || sign.peer === undefined || sign.isOwn) return false;
  return (
    course.statusAt(by, at)?.life === "down" ||
    (kind === "not-a-member" && knowsNobody(timed, course))
  );
}
