/** Selects the lines that report one kind of problem, and finds the member that each is about. */
import { extended } from "#viewer/core/base/index.ts";
import { KINDS, type ProblemKind } from "#workbench/core/problems/index.ts";
import { type TimedSign, plainSign } from "../../read/records/sign-record.ts";
import { isHint, isProbable } from "../../read/sign.ts";
import { EXIT_MS, NOTICE_MS } from "../../read/times.ts";
import { withBlame, withLockout } from "./blame.ts";
import { withCookieBlame } from "./cookies.ts";
import { lifeAfter } from "./deaths.ts";
import { findUnawareOfRemoval } from "./removals.ts";
import { around } from "../fact-index.ts";
import type { BlamedSign } from "../log-history.ts";
import type { Lookup } from "../lookup.ts";

export function blamedSignsOf(kind: ProblemKind, lookup: Lookup): readonly BlamedSign[] {
  const { blames } = KINDS[kind];
  if (blames === undefined) return [];

  const lines = [...lookup.signs(kind), ...(kind === "removed" ? findUnawareOfRemoval(lookup) : [])]
    .toSorted((a, b) => a.at - b.at)
    .map((timed) => dated(timed, lookup))
    .filter((timed) => !isRefuted(kind, timed, lookup))
    .map((timed) => extended(plainSign(timed), partiesOf(kind, timed, lookup)));
  if (blames === "odd end") return withBlame(lines, lookup);
  if (blames !== "locked out") return lines;

  return withLockout(lines, lookup).map((line) => withCookieBlame(line, lookup));
}

function partiesOf(
  kind: ProblemKind,
  timed: TimedSign,
  lookup: Lookup,
): Pick<BlamedSign, "member" | "other"> {
  const { sign, by, peer } = timed;
  if (KINDS[kind].blames === "cluster") return { member: undefined, other: undefined };

  // All members log an alarm, including the affected one, so there is no other party.
  if (kind === "quota") {
    return {
      member: lookup.history.habits.sharesAlarms ? undefined : (peer ?? by),
      other: undefined,
    };
  }

  if (sign.peer === undefined || sign.isOwn) return { member: by, other: peer };
  return callsItself(timed, lookup)
    ? { member: by, other: undefined }
    : { member: peer, other: by };
}

/** Whether a failed TLS handshake was the writer calling itself: its log has both ends of it. */
function callsItself({ sign, by, peer = "", at }: TimedSign, lookup: Lookup): boolean {
  if (sign.kind !== "certificate" || sign.basis || lookup.isMember(peer)) return false;
  const near = around(lookup.signs(sign.kind), at);
  return near.some((each) => each.by === by && each.sign.isOwn && each.sign.peer && !each.peer);
}

/**
 * Dates a crash that has no timestamp by when the other members lost its writer, if they log that.
 */
function dated(timed: TimedSign, lookup: Lookup): TimedSign {
  const { sign, by, at } = timed;
  if (!sign.isUndated || lookup.statusAt(by, at)?.life === "down") return timed;
  const restart = lookup.nextAfterLine(`start ${by}`, timed, at);
  const down = lookup.downtimesOf(by).find((downtime) => downtime.at > at && downtime.at < restart);
  return down === undefined
    ? timed
    : { ...plainSign(timed), at: down.at, lastAt: down.at, sign: { ...sign, isUndated: false } };
}

/** Whether the rest of the writer's log shows that this line is harmless. */
function isRefuted(kind: ProblemKind, timed: TimedSign, lookup: Lookup): boolean {
  const { sign, by, at, lastAt } = timed;
  if (sign.isFatal || sign.needsDowntime) {
    const restart = lookup.nextAfterLine(`start ${by}`, timed, at);
    const { runsAt, diesAt } = lifeAfter(timed, lookup);
    // A process that goes on has not crashed.
    if (sign.isFatal && runsAt < restart) return true;
    const isDown = lookup.statusAt(by, restart === at ? at - 1 : at)?.life === "down";
    const neverRuns = lookup.endOf(by) <= lastAt + EXIT_MS || diesAt < runsAt;
    const isLastWord = lookup.leaderships.length === 0 && (isHint(sign) || neverRuns);
    if (sign.needsDowntime && !isDown && !isLastWord) return true;
  }

  if (sign.unlessAt !== undefined) return !isUnlisted(timed, lookup);
  if (sign.detail === "sole voter") return lookup.next(`alone ${by}`, at) === Infinity;

  // Slow requests don't suggest a slow disk while the member has no leader.
  if (kind === "slow-disk") return isProbable(sign) && lookup.isAlone(by, at);
  // Ignore a forced recovery that failed at once, since it changed nothing.
  if (KINDS[kind].ends === "moment") {
    return lookup
      .signs(kind)
      .some((end) => end.sign.isOver && end.by === by && end.at >= at && end.at <= at + NOTICE_MS);
  }

  if (KINDS[kind].fault === undefined || sign.peer === undefined || sign.isOwn) return false;
  return (
    lookup.statusAt(by, at)?.life === "down" ||
    (kind === "not-a-member" && knowsNobody(timed, lookup))
  );
}

/** A specific IPv4 address. Host names and wildcard addresses can't be compared with a list. */
const NUMERIC = /^[1-9][\d.]+:\d+$/;

/** Whether the writer is starting or stopping, and so doesn't recognise its peers for a moment. */
function knowsNobody({ by, peer, at, lastAt }: TimedSign, lookup: Lookup): boolean {
  if (lastAt - lookup.last(`start ${by}`, at) < NOTICE_MS / 2) return true;
  return around(lookup.history.signs, at).some(
    (each) => each.by === by && each.sign.detail === "closes" && (each.peer ?? peer) === peer,
  );
}

/** Whether the writer started at an address that isn't in its own member list. */
function isUnlisted({ sign, by, at }: TimedSign, lookup: Lookup): boolean {
  const listed = sign.unlessAt?.split(" ") ?? [];
  const later = lookup.history.facts.filter((each) => each.owner.name === by && each.at >= at);
  const named = later.find(({ fact }) => fact.type === "named" && fact.isSole);
  if (named?.fact.type !== "named" || named.at > at + NOTICE_MS) return false;

  const { name } = named.fact;
  const isComparable = [name, ...listed].every((each) => NUMERIC.test(each));

  // The address is fine if the member takes part: it may have got a newer list, or be behind NAT.
  const takesPart = later.some(
    ({ fact }) =>
      (fact.type === "members" && fact.also?.includes(name)) ||
      (fact.type === "follows" && (fact.leader ?? fact.lost) !== undefined) ||
      fact.role === "leader",
  );

  return isComparable && !listed.includes(name) && !takesPart;
}
