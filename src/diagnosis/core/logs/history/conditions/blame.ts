/** When two members reject each other, both log it. This decides which of them has the problem. */
import { entryOf, extended, groupBy } from "#viewer/core/base/index.ts";
import { NOTICE_MS } from "../../read/times.ts";
import type { BlamedSign } from "../log-history.ts";
import type { Lookup } from "../lookup.ts";

/** Assigns the blame for each line. All `lines` must be about the same kind of problem. */
export function withBlame(lines: readonly BlamedSign[], lookup: Lookup): readonly BlamedSign[] {
  if (isOddOneOut(lines, lookup)) {
    return lines.map((line) => extended(line, { member: line.by, other: undefined }));
  }

  const opponents = new Map<string, Set<string>>();
  for (const { member, other } of lines) {
    if (member === undefined || other === undefined) continue;
    // Compare only members with logs, since only a member's own log shows all its conflicts.
    if (lookup.endOf(member) === -Infinity || lookup.endOf(other) === -Infinity) continue;
    entryOf(opponents, member, () => new Set()).add(other);
    entryOf(opponents, other, () => new Set()).add(member);
  }

  const blamed = lines.map((line) => {
    const { member, other, at } = line;
    if (member === undefined || other === undefined) return line;
    // Blame the member that conflicts with more peers, or else the one without a leader.
    const more = (opponents.get(other)?.size ?? NaN) - (opponents.get(member)?.size ?? NaN);
    const late = Math.min(at + NOTICE_MS, lookup.end);
    const isTurned = more
      ? more > 0
      : lookup.isWithLeader(member, late) && !lookup.isWithLeader(other, late);
    return isTurned ? { ...line, member: other, other: member, isTurned } : line;
  });

  return withoutAliases(withoutStrangers(blamed, lookup), lookup);
}

/**
 * Drops the lines that would blame innocent members for a cluster id mismatch. The writer from the
 * other cluster rejects everybody, and the two sides know each other by different ids.
 */
function withoutStrangers(lines: readonly BlamedSign[], lookup: Lookup): readonly BlamedSign[] {
  if (lines[0]?.sign.kind !== "other-cluster") return lines;
  const hasLog = ({ member = "" }: BlamedSign): boolean => lookup.endOf(member) > -Infinity;
  const odd = new Set(lines.filter(hasLog).map(({ member }) => member));
  const rest = lines.filter((line) => hasLog(line) || !odd.has(line.by));
  const areAliases =
    odd.size > 0 && !lookup.history.areAllMembersKnown && countOf(rest, "member") <= 2 * odd.size;
  return areAliases ? rest.filter(hasLog) : rest;
}

/** Blames the server with the wrong password: all others refuse it, while it alone refuses them. */
export function withLockout(lines: readonly BlamedSign[], lookup: Lookup): readonly BlamedSign[] {
  const refusals = lines.filter(({ sign }) => sign.isOwn);
  const rest = lines.filter(({ sign }) => !sign.isOwn);
  const writers = [...groupBy(refusals, ({ by }) => by).values()];

  // If only one server's calls are refused, it may still work through the others' connections to
  // it.
  if (writers.length < 2) {
    return lines.filter(
      ({ sign, by, lastAt }) =>
        !sign.isOwn || lookup.leadershipAt(lastAt) === undefined || lookup.isAlone(by, lastAt),
    );
  }

  const odd = writers.filter((own) => countOf(own, "other") > 1).flat();
  const member = countOf(refusals, "other") === 1 ? refusals[0]?.other : undefined;
  const turned = refusals.map((line) => extended(line, { member, other: line.by }));
  return [...rest, ...(odd.length > 0 ? odd : turned)].toSorted((a, b) => a.at - b.at);
}

/**
 * If a known member is rejected, drops the unknown addresses and ids, which are probably its own.
 */
function withoutAliases(lines: readonly BlamedSign[], lookup: Lookup): readonly BlamedSign[] {
  const known = lines.filter(({ member }) => member !== undefined && lookup.isMember(member));
  const isByAddress = lines[0]?.sign.kind === "certificate" || lookup.history.habits.dialsItself;
  // A member of another cluster uses a different id for itself than its peers use for it.
  const isByOwnId = lines[0]?.sign.kind === "other-cluster" && countOf(lines, "by") === 1;
  return known.length > 0 && (isByAddress || isByOwnId) ? known : lines;
}

/** Whether the only writer is the outsider: it has no leader, and several servers mismatch it. */
function isOddOneOut(lines: readonly BlamedSign[], lookup: Lookup): boolean {
  const isOfKind = lines[0]?.sign.kind === "other-cluster";
  if (!isOfKind || lookup.leaderships.length > 0 || countOf(lines, "by") > 1) return false;
  // Count outgoing and incoming peers separately: one server may be in both, under two names.
  const sides = groupBy(lines, ({ sign }) => sign.isMember);
  return [...sides.values()].some((side) => countOf(side, "member") > 1);
}

function countOf(lines: readonly BlamedSign[], key: "by" | "member" | "other"): number {
  return new Set(lines.flatMap((line) => line[key] ?? [])).size;
}
