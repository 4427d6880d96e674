/**
 * Finds the groups of members that have no contact with each other, from their messages alone.
 *
 * For example, a and b exchange heartbeats, and so do c, d and e, but the last contact between the
 * two groups was 8 s ago. Both have kept sending since, so they are the sides of a partition. Had a
 * and b sent nothing, they might have crashed, and there would be no sides.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import { type ClusterNode, isUnreachable } from "#viewer/core/cluster/index.ts";
import { CANDIDATE_INTERVAL_MS, followsLeader } from "#viewer/core/protocol/index.ts";
import type { MemberPath } from "./contacts.ts";

/** A group of members, given by their indexes in the list of members. */
export type MemberGroup = readonly number[];

/** How long groups must be seen apart before that counts as a partition. */
export const APART_MS = 3_000;
/**
 * Contacts that ended within this time of each other were ended by the same cut. It allows for a
 * heartbeat's interval and the replies.
 */
export const SAME_CUT_MS = 1_500;
/** The fewest rounds of messages within a group that show it to be running. */
const MIN_ROUNDS = 3;

/**
 * Finds the sides from messages alone. It starts with one group per member, and joins groups by
 * their contacts, the newest first. Before each join, the groups have had no contact since that
 * time, and are a candidate split. It returns the candidate with the most groups that are all seen
 * to be apart.
 */
export function observedGroups(
  members: readonly ClusterNode[],
  paths: readonly MemberPath[],
  at: Instant,
): readonly MemberGroup[] {
  const sentAt = members.map(() => -Infinity);
  for (const path of paths) {
    sentAt[path.from] = Math.max(sentAt[path.from] ?? 0, path.sentAt[0] ?? -Infinity);
  }

  const hasSent = (index: number, since: number): boolean => (sentAt[index] ?? since) > since;
  const isRunning = members.map((node, index) => {
    const isInDoubt = isUnreachable(node) || node.flags.includes("silent");
    return !node.isInactive && (!isInDoubt || hasSent(index, at - APART_MS));
  });

  let groups: MemberGroup[] = members.map((_, index) => [index]);
  let best: readonly MemberGroup[] = [];
  let joinedAt = Infinity;

  const considerGroups = (since: number): void => {
    // Skip groups that parted too recently, or at nearly the same time as the last pair that was
    // joined, which means by the same cut.
    if (at - since < APART_MS || joinedAt - since < SAME_CUT_MS) return;
    const alive = groups
      .map((group) => group.filter((index) => isRunning[index]))
      .filter((group) =>
        group.some((index) => hasSent(index, Math.max(since, at - CANDIDATE_INTERVAL_MS))),
      );
    if (alive.length < Math.max(2, best.length)) return;

    if (alive.every((a, i) => alive.slice(0, i).every((b) => areApart(a, b, paths, since)))) {
      best = alive;
    }
  };

  const contacts = paths.filter(({ contactAt }) => contactAt > -Infinity);
  for (const { from, to, contactAt } of contacts.toSorted((a, b) => b.contactAt - a.contactAt)) {
    const joined = groups.filter((group) => group.includes(from) || group.includes(to));
    if (joined.length < 2) continue;
    considerGroups(contactAt);
    joinedAt = contactAt;
    groups = [...groups.filter((group) => !joined.includes(group)), joined.flat()];
  }

  considerGroups(-Infinity);
  return best;
}

/**
 * Whether two groups are seen to be apart after `since`: messages were lost in both directions, or
 * both groups kept sending at the same time without reaching each other.
 */
function areApart(
  a: MemberGroup,
  b: MemberGroup,
  paths: readonly MemberPath[],
  since: number,
): boolean {
  const times = (from: MemberGroup, to: MemberGroup, key: "sentAt" | "lostAt"): number[][] =>
    paths
      .filter((path) => from.includes(path.from) && to.includes(path.to))
      .map((path) => path[key].filter((at) => at > since))
      .filter((rounds) => rounds.length > 0);

  const there = times(a, b, "lostAt");
  const back = times(b, a, "lostAt");
  const losses = [...there, ...back];
  if (there.length > 0 && back.length > 0) {
    return newestTime(losses) - oldestTime(losses) >= APART_MS;
  }

  const activity = (own: MemberGroup, other: MemberGroup): number[][] => [
    ...times(own, other, "sentAt"),
    ...times(own, own, "sentAt").filter((rounds) => rounds.length >= MIN_ROUNDS),
  ];

  const both = [activity(a, b), activity(b, a)];
  return Math.min(...both.map(newestTime)) - Math.max(...both.map(oldestTime)) >= APART_MS;
}

/**
 * Whether random events may have left this group apart. On a real side, somebody leads, campaigns
 * or keeps in contact with all of that side at a steady pace, unless the members' terms differ.
 * Calls that go unanswered show no side, because that is how the calls between sides look.
 */
export function mayBeChance(
  group: MemberGroup,
  members: readonly ClusterNode[],
  paths: readonly MemberPath[],
  at: Instant,
): boolean {
  const terms = new Set(members.flatMap(({ raft }) => raft?.term ?? []));
  const steady = paths.filter(
    (path) => group.includes(path.to) && isSteady(path.sentAt, at) && isInContact(path, paths),
  );
  const callsAll = (sender: number): boolean =>
    steady.filter(({ from }) => from === sender).length >= Math.max(1, group.length - 1);

  return (
    terms.size < 2 &&
    group.every((index) => followsLeader(members[index]?.role)) &&
    !group.some(callsAll)
  );
}

/** Whether the newest round is itself a contact, or the one before it has had its reply. */
function isInContact(path: MemberPath, paths: readonly MemberPath[]): boolean {
  const [newest = 0, previous = 0] = path.sentAt;
  const back = paths.find(({ from, to }) => from === path.to && to === path.from);
  return path.contactAt >= newest || (back !== undefined && back.contactAt >= previous);
}

/** Whether the newest rounds came as from a timer, and the next is not overdue. */
function isSteady(sentAt: readonly number[], at: Instant): boolean {
  const times = sentAt.slice(0, MIN_ROUNDS + 1);
  if (times.length <= MIN_ROUNDS) return false;
  const intervals = times.map((time, index) => (times[index - 1] ?? at) - time);
  return Math.max(...intervals) < 1.5 * Math.min(...intervals.slice(1));
}

export function pathsAcross(
  groups: readonly MemberGroup[],
  paths: readonly MemberPath[],
): readonly MemberPath[] {
  const sideOf = new Map(groups.flatMap((group) => group.map((index) => [index, group] as const)));
  return paths.filter(
    ({ from, to }) => sideOf.has(from) && sideOf.has(to) && sideOf.get(from) !== sideOf.get(to),
  );
}

export function lastContact(paths: readonly MemberPath[]): number {
  return Math.max(...paths.map(({ contactAt }) => contactAt));
}

function newestTime(lists: readonly (readonly number[])[]): number {
  return Math.max(...lists.map((times) => times[0] ?? -Infinity));
}

export function oldestTime(lists: readonly (readonly number[])[]): number {
  return Math.min(...lists.map((times) => times.at(-1) ?? Infinity));
}
