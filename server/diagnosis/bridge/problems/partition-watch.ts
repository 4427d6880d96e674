/** Reports members that are cut off together as one partition, and names its sides. */
import { sidesOf } from "#workbench/core/stream/partitions/index.ts";
import type { FailingLink, Sides } from "#viewer/core/protocol/index.ts";
import { type ClusterFacts, type MemberFacts, type Symptom, isLeader } from "../cluster-facts.ts";
import { HOLD_MS, answers, explainedIn, memberEvidence } from "./symptoms.ts";

/** The members of one side notice a cut within this time of each other. */
const TOGETHER_MS = 15_000;
/** Larger clusters are not checked, because the work grows with the square of the members. */
const MEMBERS_LIMIT = 64;

export function createPartitionWatch(): (facts: ClusterFacts) => readonly Symptom[] {
  let held: { symptom: Symptom; readonly since: number; seenAt: number } | undefined;
  return (facts) => {
    const { at } = facts;
    const explained = explainedIn(facts);
    const members = facts.members.filter(({ id }) => !explained.has(id));
    const found = members.length > MEMBERS_LIMIT ? undefined : partitionOf(members);
    if (held !== undefined && at - held.seenAt > HOLD_MS) held = undefined;
    const before = held?.symptom.members ?? [];
    const now = found?.members ?? [];
    const hasMore = now.some((id) => !before.includes(id));
    const hasAll = found !== undefined && before.every((id) => now.includes(id));
    if (held !== undefined && held.seenAt - held.since >= HOLD_MS) {
      // Keep an established partition while any of its members is apart, even if the leader is
      // lost.
      const isLed = members.some(isLeader);
      const apart = members.filter(
        (member) => before.includes(member.id) && isStillApart(member, before, isLed),
      );
      if (apart.length > 0 && !(hasMore && isLed)) {
        if (apart.length === before.length) held.seenAt = at;
        return [withSilentLast(held.symptom, members)];
      }
    }

    if (found === undefined) return [];
    const since = held && hasAll && at - held.since < TOGETHER_MS ? held.since : at;
    held = { symptom: { ...found, key: `partition ${since}` }, since, seenAt: at };
    return [held.symptom];
  };
}

/**
 * Sorts silent members last in each side, since the next step suggests trying a side's first
 * member.
 */
function withSilentLast(symptom: Symptom, members: readonly MemberFacts[]): Symptom {
  const rank = (id: string): number =>
    Number(members.some((each) => each.id === id && !answers(each)));
  return {
    ...symptom,
    sides: symptom.sides?.map((side) => side.toSorted((a, b) => rank(a) - rank(b))),
  };
}

function isStillApart(member: MemberFacts, side: readonly string[], isLed: boolean): boolean {
  const { condition, leaderless, hears = [] } = member;
  if (!answers(member)) return false;
  if (condition === "isolated") return true;
  return leaderless !== undefined && (isLed || hears.every((id) => side.includes(id)));
}

function partitionOf(members: readonly MemberFacts[]): Symptom | undefined {
  const running = members.filter((each) => answers(each) || each.condition === "running");
  const leader = running.find((each) => isLeader(each) && each.condition !== "isolated");
  const lost = running.flatMap(({ id: from, lost: ids = [] }) => ids.map((to) => ({ from, to })));
  const byLinks = members.some(isLeader) ? undefined : sidesOf(idsOf(running), lost);

  // If nobody leads and some members are silent, those may be down rather than on another side.
  const found = byLinks ?? (leader || members.every(answers) ? reportedSides(running) : undefined);
  if (found === undefined) return undefined;

  const sides = found.map((side) => idsOf(running).filter((id) => side.includes(id)));
  const apart = sides.slice(0, -1).flat();
  const links: readonly FailingLink[] = leader
    ? apart.map((to) => ({ from: leader.id, to }))
    : lost;

  return {
    kind: "unreachable",
    detail: "cut off",
    members: apart,
    sides,
    links,
    confidence: "proven",
    evidence: running.filter(({ id }) => apart.includes(id)).flatMap(memberEvidence),
    holdMs: HOLD_MS,
  };
}

/**
 * Splits the members into the isolated ones and those with a leader. Undefined if messages are
 * known to pass between the two sides.
 */
function reportedSides(running: readonly MemberFacts[]): Sides | undefined {
  const apart = idsOf(running.filter(({ condition }) => condition === "isolated"));
  const rest = running.filter(({ id }) => !apart.includes(id));
  const following = rest.filter(({ leaderless }) => leaderless === undefined);
  const isHeard = following.some(({ hears }) => hears?.some((id) => apart.includes(id)));
  if (apart.length === 0 || following.length === 0 || isHeard) return undefined;
  return [apart, idsOf(following)];
}

function idsOf(members: readonly MemberFacts[]): readonly string[] {
  return members.map(({ id }) => id);
}
