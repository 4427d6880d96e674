/**
 * Finds when links failed. Both ends of such a link complain of each other, so it is also decided
 * which of them it has happened to.
 */
import { during, entryOf, groupBy } from "../../base/index.ts";
import { firstFrom, justAfter } from "../history/fact-index.ts";
import { NOTICED_MS } from "../history/lives.ts";
import type { HowDown, MemberEvent, TimedSign } from "../history/log-history.ts";
import { hostOf } from "../place/members/addresses.ts";
import type { Course } from "./course.ts";
import { NOTICE_MS } from "../read/times.ts";
import type { CourseEvent } from "./course-events.ts";
import { isProbable } from "../read/signs/sign.ts";

/** Members that go down together may still complain of each other. */
export const TOGETHER_MS = 1_000;
/** etcd reports its probes this often. */
const PROBED_MS = 30_000;

/** A time in which a member was down, or in which `by` could not reach `peer`. */
export interface Spell {
  readonly member: string;
  readonly from: number;
  readonly until: number;
  readonly signs: readonly TimedSign[];
  readonly how?: HowDown | undefined;
  readonly link?: { readonly by: string; readonly peer: string };
}

export function failingLinks(course: Course): readonly Spell[] {
  const links = linkSpells(course);
  const index = indexOf(links);
  return links.map((spell) => blamed(spell, index, course));
}

interface LinkIndex {
  /** With how many others a member has a failing link at that time, or just after it. */
  readonly countAt: (name: string, at: number) => number;
  /** The spells in which others could not reach each member. */
  readonly towards: ReadonlyMap<string, readonly Spell[]>;
}

function indexOf(links: readonly Spell[]): LinkIndex {
  const sorted = links.toSorted((a, b) => a.from - b.from);
  const early = sorted
    .map((spell) => ({ ...spell, from: spell.from - TOGETHER_MS }))
    .filter(({ from, until }) => from < until);
  const steps = new Map<string, { readonly at: number; count: number }[]>();
  const endsOf = ({ link }: Spell): string[] => (link ? [link.by, link.peer].toSorted() : []);
  for (const pair of groupBy(early, (spell) => endsOf(spell).join("\n")).values())
    for (const episode of overlapping(pair)) {
      const from = episode[0]?.from ?? 0;
      const until = episode.reduce((last, spell) => Math.max(last, spell.until), from);
      for (const name of new Set(endsOf(pair[0])))
        entryOf(steps, name, () => []).push({ at: from, count: 1 }, { at: until, count: -1 });
    }
  for (const own of steps.values()) {
    own.sort((a, b) => a.at - b.at);
    own.forEach((step, place) => (step.count += own[place - 1]?.count ?? 0));
  }
  return {
    countAt(name, at) {
      const own = steps.get(name) ?? [];
      return own[firstFrom(own, justAfter(at)) - 1]?.count ?? 0;
    },
    towards: groupBy(sorted, ({ member }) => member),
  };
}

/** `spells`: by their beginnings. */
export function overlapping(spells: readonly Spell[]): readonly (readonly Spell[])[] {
  const episodes: Spell[][] = [];
  let until = -Infinity;
  for (const spell of spells) {
    if (spell.from > until) episodes.push([]);
    episodes.at(-1)?.push(spell);
    until = Math.max(until, spell.until);
  }
  return episodes;
}

/** A higher term shows that the peer answers again, and is a problem of its own. */
export const isAnswer = (timed?: TimedSign): boolean => timed?.sign.detail === "higher term";

function linkSpells(course: Course): readonly Spell[] {
  const removals = course.signs("removed").filter(({ peer }) => peer === undefined);
  const removedAt = new Map(removals.map(({ by, at }) => [by, at]));
  const closings = course.signs("unreachable").filter(({ sign }) => sign.detail === "closes");
  const isOwnClosing = ({ by, peer, at }: TimedSign): boolean =>
    closings
      .slice(firstFrom(closings, at - TOGETHER_MS), firstFrom(closings, at + TOGETHER_MS))
      .some((closing) => closing.by === by && closing.peer === peer);
  // A member that shuts down, or was removed, loses all its connections.
  const complaints = course
    .signs("unreachable")
    .filter(({ peer, by, at }) => peer !== undefined && course.statusAt(by, at)?.life !== "down")
    .filter(({ by, at }) => Math.abs(at - (removedAt.get(by) ?? Infinity)) > TOGETHER_MS)
    .filter(({ sign, by, at }) => !isProbable(sign) || course.statusAt(by, at)?.life !== "absent")
    .filter((complaint) => !isOwnClosing(complaint) && !isLateRetry(complaint, course))
    // A writer that has lost its leader too says nothing of who is cut off.
    .filter(({ sign, by, at }) => sign.detail !== "disrupts" || !course.isAlone(by, at))
    .filter(
      ({ sign, peer, by, lastAt }) =>
        !sign.lags || lastAt - course.last(`hears ${by} ${peer}`, lastAt) > NOTICE_MS,
    );
  const links = groupBy(complaints, (each) => `${each.by}\n${each.peer}\n${isAnswer(each)}`);
  return [...links.values()].flatMap((all) => {
    const [{ by, peer = "" }] = all;
    const answers = isAnswer(all[0]) ? [] : (links.get(`${by}\n${peer}\ntrue`) ?? []);
    if (all.every(({ sign }) => sign.basis === "supporting")) return [];
    const spells: Spell[] = [];
    let first = 0;
    for (const [index, sign] of all.entries()) {
      const answer = answers[firstFrom(answers, sign.lastAt)];
      const until = Math.min(linkMended(sign, peer, course), answer?.at ?? Infinity);
      if (until > (all[index + 1]?.at ?? Infinity)) continue;
      const signs = all.slice(first, index + 1);
      const from = silentSince(signs[0] ?? sign, course);
      spells.push({ member: peer, from, until, signs, link: { by, peer } });
      first = index + 1;
    }
    return spells;
  });
}

/** Calls that were waiting for their turn still fail after their peer was removed. */
function isLateRetry({ peer = "", at }: TimedSign, course: Course): boolean {
  const isRemoval = ({ type, member, at: removedAt }: MemberEvent): boolean =>
    type === "removed" && member.name === peer && removedAt <= at && at - removedAt < PROBED_MS;
  return course.statusAt(peer, at)?.life === "absent" && course.history.events.some(isRemoval);
}

/**
 * A timeout is logged late. The leader may have said before that replies are overdue, or the
 * follower that it has lost its leader.
 */
function silentSince({ sign, at, by, peer }: TimedSign, course: Course): number {
  if (sign.fault !== "timed out") return at;
  const slow = course.signs("slow-network");
  const since = Math.max(at - NOTICED_MS, course.last(`hears ${by} ${peer}`, at));
  const before = slow.slice(firstFrom(slow, since), firstFrom(slow, at));
  const waits = before.filter((each) => each.by === by && each.peer === peer);
  // Where the wait is shorter than the one before, the peer has answered in between.
  const renewed = waits.findLast(
    (each, index) => (each.sign.amount ?? 0) < (waits[index - 1]?.sign.amount ?? 0),
  );
  const overdue = (renewed ?? waits[0])?.at ?? at;
  if (peer === undefined || !course.leads(peer, at)) return overdue;
  const together = Math.max(course.last(`joins ${by}`, at), course.last(`hears ${by} ${peer}`, at));
  const alone = course.next(`alone ${by}`, Math.max(together, at - PROBED_MS));
  return Math.min(overdue, alone);
}

/** When the link works again after this complaint, or stops mattering. */
function linkMended(complaint: TimedSign, peer: string, course: Course): number {
  const { by, lastAt, sign } = complaint;
  const next = (event: CourseEvent): number => course.next(event, lastAt);
  // The requests of a member that disrupts are the trouble, not its end.
  const isAsking = sign.detail === "disrupts" && course.endOf(peer) === -Infinity;
  const quiet = course.endOf(by) > lastAt + PROBED_MS ? lastAt + NOTICE_MS : Infinity;
  if (isAsking) return Math.min(next(`joins ${by}`), quiet);
  const ends = [
    course.nextAfterLine(`hears ${by} ${peer}`, complaint),
    next(`hears ${peer} ${by}`),
  ];
  if (course.isMember(peer))
    ends.push(course.nextAbsence(peer, lastAt), course.nextAbsence(by, lastAt));
  // Nothing ties a host's name to the address that it resolves to.
  else
    ends.push(next(/[a-z]/i.test(hostOf(peer)) ? `connects ${by}` : `hears ${by} ${hostOf(peer)}`));
  // Once the witness is gone, the word of the others counts.
  const gone = Math.min(next(`start ${by}`), course.endOf(by));
  ends.push(course.next(`heard ${peer}`, Math.max(gone, lastAt)), next(`joins ${peer}`));
  // A port that was closed says nothing of a process that logs later.
  if (sign.fault === "refused") ends.push(course.next(`writes ${peer}`, Math.max(gone, lastAt)));
  // The witness is back with a leader, and would complain again of a peer that still runs.
  const back = next(`joins ${by}`);
  if (course.next(`writes ${peer}`, back) < course.next(`start ${peer}`, lastAt)) ends.push(back);
  // No warning says that a peer is back, but it has logged since, and nobody misses it any more.
  const wasGone = sign.fault === "refused" || sign.fault === "closed";
  if (course.history.isInconclusive && wasGone && course.endOf(peer) > lastAt + NOTICE_MS)
    ends.push(lastAt + NOTICE_MS);
  const { complainsEveryMs } = course.system ?? {};
  if (complainsEveryMs !== undefined) {
    // Only a leader or a candidate connects to the others, and its last calls may fail late.
    const isActive =
      course.last(`follower ${by}`, lastAt) <=
      Math.max(course.last(`alone ${by}`, lastAt), course.last(`joins ${by}`, lastAt));
    ends.push((isActive ? next(`follower ${by}`) : lastAt) + NOTICE_MS);
    if (!course.leads(by, lastAt)) ends.push(next(`heard ${peer}`), next(`start ${by}`));
    // The leader may take long to say that it replicates again, but the port is open.
    if (sign.fault === "refused") ends.push(next(`follower ${peer}`));
    // Where no line shows a leader, a log that has ended doesn't say that the link works again.
    const quietUntil = course.reigns.length === 0 ? course.endOf(by) : course.end;
    if (quietUntil > lastAt + complainsEveryMs && !course.isExcerpt)
      ends.push(Math.min(next(`start ${peer}`), lastAt + complainsEveryMs));
  }
  const until = Math.min(...ends);
  return until > course.end ? Infinity : until;
}

/** A member that can't reach the leader, or anybody, is itself the one that is cut off. */
function blamed(spell: Spell, { countAt, towards }: LinkIndex, course: Course): Spell {
  const { by = "", peer = "" } = spell.link ?? {};
  // If so, it is over when that member has a leader again.
  const until = Math.min(spell.until, course.next(`joins ${by}`, spell.signs.at(-1)?.lastAt ?? 0));
  const late = course.lastMoment(until);
  const isRunning =
    (["writes", "complains"] as const).some(
      (event) =>
        course.next(`${event} ${peer}`, spell.from + TOGETHER_MS) < spell.until - TOGETHER_MS,
    ) ||
    // A follower may be quiet. Any other member would complain too, unless it is frozen.
    (course.reignAt(late) !== undefined &&
      !course.leads(peer, late) &&
      course.endOf(peer) > late - NOTICE_MS);
  const isDown = [spell.from + TOGETHER_MS, late].some(
    (at) => course.statusAt(peer, at)?.life === "down",
  );
  const hasOtherLeader = course.reignsAt(late).length > 1 && course.isWithLeader(by, late);
  if (isDown || course.leads(by, late) || hasOtherLeader || !isRunning) return spell;
  // The leader's own connections carry the messages both ways, and this member still follows it.
  const follows =
    course.system?.namesLeader === true &&
    course.leads(peer, late) &&
    course.isWithLeader(by, late) &&
    course.endOf(peer) > spell.from + TOGETHER_MS &&
    !during(towards.get(by) ?? [], spell.from, late).some(({ until }) => until > spell.from);
  if (follows) return spell;
  const isOwn = course.leads(peer, late)
    ? late - spell.from > NOTICE_MS / 2 ||
      (course.leads(peer, late + NOTICE_MS / 2) && course.end > late + NOTICE_MS / 2)
    : countAt(by, late) > countAt(peer, late);
  return isOwn ? { ...spell, member: by, until } : spell;
}
