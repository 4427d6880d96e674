/** Members that reject each other both log it. This decides which of them it has happened to. */
import { extended, groupBy } from "../../../base/index.ts";
import type { TimedSign } from "../log-history.ts";
import type { Course } from "../../diagnose/course.ts";
import { NOTICE_MS } from "../../read/times.ts";

/** A sign, with whom it happened to and who else is involved. */
export interface Claim extends TimedSign {
  readonly member: string | undefined;
  readonly other: string | undefined;
  /** The member is the one that rejects the other. */
  readonly isTurned?: boolean;
}

/** `claims`: of one kind. */
export function withBlame(claims: readonly Claim[], course: Course): readonly Claim[] {
  if (isOddOneOut(claims, course))
    return claims.map((claim) => extended(claim, { member: claim.by, other: undefined }));
  const opponents = new Map<string, Set<string>>();
  const add = (name: string, other: string): void =>
    void opponents.set(name, (opponents.get(name) ?? new Set()).add(other));
  for (const { member, other } of claims) {
    if (member === undefined || other === undefined) continue;
    // Only a member's own log shows all that it is at odds with.
    if (course.endOf(member) === -Infinity || course.endOf(other) === -Infinity) continue;
    add(member, other);
    add(other, member);
  }
  const blamed = claims.map((claim) => {
    const { member, other, at } = claim;
    if (member === undefined || other === undefined) return claim;
    // It is the one that is at odds with more members, or else the one without a leader.
    const more = (opponents.get(other)?.size ?? NaN) - (opponents.get(member)?.size ?? NaN);
    const late = Math.min(at + NOTICE_MS, course.end);
    const isTurned = more
      ? more > 0
      : course.isWithLeader(member, late) && !course.isWithLeader(other, late);
    return isTurned ? { ...claim, member: other, other: member, isTurned } : claim;
  });
  return withoutAliases(withoutStrangers(blamed, course), course);
}

/**
 * A writer that is of another cluster rejects everybody, and both sides have other ids for each
 * other than their own.
 */
function withoutStrangers(claims: readonly Claim[], course: Course): readonly Claim[] {
  if (claims[0]?.sign.kind !== "other-cluster") return claims;
  const hasLog = ({ member = "" }: Claim): boolean => course.endOf(member) > -Infinity;
  const odd = new Set(claims.filter(hasLog).map(({ member }) => member));
  const rest = claims.filter((claim) => hasLog(claim) || !odd.has(claim.by));
  const areAliases =
    odd.size > 0 && !course.history.areAllMembersKnown && countOf(rest, "member") <= 2 * odd.size;
  return areAliases ? rest.filter(hasLog) : rest;
}

/** A server with the wrong password is refused by all others, and each of them by it alone. */
export function withLockout(claims: readonly Claim[], course: Course): readonly Claim[] {
  const refusals = claims.filter(({ sign }) => sign.isOwn);
  const rest = claims.filter(({ sign }) => !sign.isOwn);
  const writers = [...groupBy(refusals, ({ by }) => by).values()];
  // If only its own calls are refused, the others may still connect to it.
  if (writers.length < 2)
    return claims.filter(
      ({ sign, by, lastAt }) =>
        !sign.isOwn || course.reignAt(lastAt) === undefined || course.isAlone(by, lastAt),
    );
  const odd = writers.filter((own) => countOf(own, "other") > 1).flat();
  const member = countOf(refusals, "other") === 1 ? refusals[0]?.other : undefined;
  const turned = refusals.map((claim) => extended(claim, { member, other: claim.by }));
  return [...rest, ...(odd.length > 0 ? odd : turned)].toSorted((a, b) => a.at - b.at);
}

/** Beside a rejected member, a rejected address of nobody known is probably its own. */
function withoutAliases(claims: readonly Claim[], course: Course): readonly Claim[] {
  const known = claims.filter(({ member }) => member !== undefined && course.isMember(member));
  const isByAddress = claims[0]?.sign.kind === "certificate" || course.system?.dialsItself === true;
  // A member of another cluster calls itself by another id than the one that it is dialled by.
  const isByOwnId = claims[0]?.sign.kind === "other-cluster" && countOf(claims, "by") === 1;
  return known.length > 0 && (isByAddress || isByOwnId) ? known : claims;
}

/** The only writer has no leader, and meets several servers of another cluster. */
function isOddOneOut(claims: readonly Claim[], course: Course): boolean {
  const isOfKind = claims[0]?.sign.kind === "other-cluster";
  if (!isOfKind || course.reigns.length > 0 || countOf(claims, "by") > 1) return false;
  // One server may be among those that it dials, and under another name among those that dial it.
  const sides = groupBy(claims, ({ sign }) => sign.isMember);
  return [...sides.values()].some((side) => countOf(side, "member") > 1);
}

function countOf(claims: readonly Claim[], key: "by" | "member" | "other"): number {
  return new Set(claims.flatMap((claim) => claim[key] ?? [])).size;
}
