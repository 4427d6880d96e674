/** Finds the members that were down or out of reach. */
import { groupBy } from "../../base/index.ts";
import { type Finding, changeBetween, changeBy } from "../../diagnosis/index.ts";
import type { FailingLink } from "../../stream/protocol/index.ts";
import { firstFrom } from "../history/fact-index.ts";
import type { TimedSign } from "../history/log-history.ts";
import { saidOf } from "../read/records/wording.ts";
import { type Course, mayOutvote, unlessLasting } from "./course.ts";
import { NOTICE_MS } from "../read/times.ts";
import { countIn, evidenceOf } from "./evidence.ts";
import { type Spell, TOGETHER_MS, failingLinks, isAnswer, overlapping } from "./failing-links.ts";
import { isProbable } from "../read/signs/sign.ts";

/** The others complain of a member that they have added within this time. */
const ADDED_MS = 60_000;

export function findUnreachable(course: Course): readonly Finding[] {
  const spells = [...downtimes(course), ...failingLinks(course)];
  return [...groupBy(spells, ({ member, signs }) => `${member} ${isAnswer(signs[0])}`).values()]
    .flatMap((own) => overlapping(own.toSorted((a, b) => a.from - b.from)))
    .flatMap(splitAtDowntime)
    .flatMap((episode) => findingOf(episode, course));
}

function downtimes(course: Course): readonly Spell[] {
  const farewells = [...course.signs("sealed"), ...course.signs("unreachable")]
    .filter(({ peer }) => peer === undefined)
    .toSorted((a, b) => a.at - b.at);
  return course.history.members.flatMap(({ name: member }) => {
    const own = farewells.filter(({ by }) => by === member);
    return course.downtimesOf(member).flatMap(({ at: from, until, how }) => {
      if (from > course.end) return [];
      const sign = own[firstFrom(own, from - TOGETHER_MS)];
      const signs = sign !== undefined && sign.at < until ? [sign] : [];
      // A server that is leaving may still win an election.
      const isLeaving =
        how === "shutdown" && course.end < from + NOTICE_MS && course.leads(member, until);
      return {
        member,
        from,
        until: isLeaving ? course.next(`start ${member}`, from) : until,
        signs,
        how,
      };
    });
  });
}

/** A member that was out of reach long before it went down had two problems. */
function splitAtDowntime(spells: readonly Spell[]): readonly (readonly Spell[])[] {
  const at = spells.find(({ how }) => how !== undefined)?.from ?? -Infinity;
  if (at - (spells[0]?.from ?? 0) <= NOTICE_MS) return [spells];
  const part = (from: number, until: number): readonly Spell[] =>
    spells
      .filter((spell) => spell.from < until && spell.until > from)
      .map((spell) => ({
        ...spell,
        from: Math.max(from, spell.from),
        until: Math.min(until, spell.until),
        signs: spell.signs.filter((sign) => sign.lastAt >= from - TOGETHER_MS && sign.at < until),
      }));
  return [part(-Infinity, at), part(at, Infinity)];
}

function findingOf(spells: readonly Spell[], course: Course): readonly Finding[] {
  const { member = "", from = 0 } = spells[0] ?? {};
  const until = spells.reduce((last, spell) => Math.max(last, spell.until), from);
  const current = spells.filter((spell) => until < Infinity || spell.until === until);
  const downs = current.filter((spell) => spell.how !== undefined);
  const how = (
    until < Infinity ? downs.toSorted((a, b) => a.until - a.from - (b.until - b.from)) : downs
  ).at(-1)?.how;
  const addedAt = how === undefined ? additionOf(member, from, course) : undefined;
  const isFirstStart =
    course.last(`writes ${member}`, from) === -Infinity ||
    (how === "sealed" &&
      course.last(`heard ${member}`, from) <= course.last(`start ${member}`, from));
  const since = addedAt ?? Math.max(from, isFirstStart ? course.last("start", until) : from);
  const settled = since + (course.isPaste ? NOTICE_MS / 2 : NOTICE_MS);
  if (until <= (how === "stopped" ? from + TOGETHER_MS : settled)) return [];
  const signs = spells.flatMap((spell) => spell.signs).toSorted((a, b) => a.at - b.at);
  const ends = current.flatMap(({ link }) => (link ? [link.by, link.peer] : []));
  const others = [...new Set(ends)].filter((name) => name !== member);
  const own = signs.filter(({ peer }) => peer === member);
  const told = own.findLast(({ sign }) => (sign.fault ?? "closed") !== "closed") ?? own.at(-1);
  const isSeenToClose = own.some(
    ({ sign, at }) => sign.fault === "closed" && at < from + TOGETHER_MS,
  );
  const wasSeen =
    // Its author picks the lines of an excerpt. A higher term is one event, though.
    (!course.isExcerpt || told?.sign.detail === "higher term") &&
    Math.max(course.last(`heard ${member}`, from), course.last("start", from)) > -Infinity;
  const mayBeOlder =
    !isAnswer(told) && signs[0] !== undefined && isLateNews(signs[0], from, course);
  const unsure = course.history.isInconclusive ? from : undefined;
  const lastSeen = how === undefined ? lastSeenBefore(until, signs, course) : unsure;
  const isSeen = !mayBeOlder && (how === undefined ? wasSeen : isSeenToClose);
  const finding: Finding = {
    kind: how === "sealed" ? "sealed" : "unreachable",
    members: [member],
    others,
    from,
    until: unlessLasting(until),
    began: changeBy(from, isSeen || (how !== undefined && how !== "stopped")),
    ended: lastSeen === undefined ? undefined : changeBetween(lastSeen, until),
    count: countIn(signs),
    confidence:
      how === "stopped" || (signs.length > 0 && signs.every(({ sign }) => isProbable(sign)))
        ? "probable"
        : "proven",
    detail: how ?? (told === undefined ? "cut off" : (told.sign.fault ?? told.sign.detail)),
    address: own.findLast(({ sign }) => sign.address)?.sign.address,
    hasLeft: until < Infinity && course.statusAt(member, until)?.life === "absent",
    forMs: until === Infinity ? silenceOf(member, from, course) : undefined,
    wasLeader: course.leads(member, from - TOGETHER_MS),
    effect:
      how !== undefined || losesVote({ member, from, until, signs }, others, course)
        ? "no-vote"
        : "risk",
    evidence: evidenceOf(signs, course),
    links: current.flatMap((spell) => linkOf(spell, course)),
  };
  return [addedAt === undefined ? finding : notJoined(finding, addedAt, course)];
}

/** The first complaint may come well after the failure: a timeout does, and so does a retry. */
function isLateNews(first: TimedSign, from: number, course: Course): boolean {
  const isLate =
    first.sign.fault === "timed out" || course.system?.retry?.test(saidOf(first)) === true;
  return (isLate && first.at === from) || course.beginsAmid(first.by, from);
}

/** A leader may say for how long it has had no answer. */
function silenceOf(member: string, from: number, course: Course): number | undefined {
  const tells = ({ sign, at }: TimedSign): boolean =>
    sign.kind === "unreachable" && sign.amount !== undefined && at >= from;
  return course.signsAbout(member).findLast(tells)?.sign.amount;
}

/** The last complaint, if no line has the time of the end. */
function lastSeenBefore(
  until: number,
  own: readonly TimedSign[],
  { history }: Course,
): number | undefined {
  const { facts, signs } = history;
  const isLogged = [facts, signs].some((lines) => lines[firstFrom(lines, until)]?.at === until);
  if (isLogged || own.length === 0) return undefined;
  return own.reduce((last, { lastAt }) => Math.max(last, lastAt), -Infinity);
}

/** Whether a member that may be running is out of reach for the cluster, not just for `others`. */
function losesVote(
  { member, from, until, signs }: Spell,
  others: readonly string[],
  course: Course,
): boolean {
  const late = course.lastMoment(until);
  const leader = course.reignAt(late)?.leader.name;
  // Running members replace a closed connection at once, and a lone witness may be the one cut off.
  const mayPass =
    (leader === undefined && others.length === 1) ||
    (course.history.habits.paceMs === undefined &&
      signs.every(({ sign }) => (sign.fault ?? "closed") === "closed"));
  if (mayPass && late - from < NOTICE_MS / 2) return false;
  if (leader !== undefined) return others.includes(leader);
  // Logs that were copied earlier end like those of hosts that have died.
  const since = signs.some(({ sign }) => sign.fault === "refused") ? -Infinity : from;
  return course.endOf(member) > since || !mayOutvote(course, since);
}

/** When it was added, if nobody has heard from it between then and `from`. */
function additionOf(member: string, from: number, course: Course): number | undefined {
  const added = course.history.events.find(
    ({ type, member: { name }, at }) =>
      type === "added" && name === member && Math.abs(from - at) <= ADDED_MS,
  );
  return added && course.next(`heard ${member}`, added.at) > from ? added.at : undefined;
}

function notJoined(finding: Finding, from: number, course: Course): Finding {
  const lines = course
    .signs("added")
    .filter(({ peer, at }) => peer === finding.members[0] && at >= from - TOGETHER_MS);
  const evidence = [...evidenceOf(lines.slice(0, 1), course), ...finding.evidence];
  return { ...finding, kind: "not-joined", detail: "added", from, began: undefined, evidence };
}

/** Only what a running member reports. */
function linkOf({ link, signs, until }: Spell, course: Course): readonly FailingLink[] {
  if (link === undefined || signs.every(({ sign }) => isProbable(sign))) return [];
  const late = course.lastMoment(until);
  if (course.statusAt(link.by, late)?.life === "down") return [];
  const faults = signs.flatMap(({ sign }) => sign.fault ?? []);
  const fault = faults.findLast((each) => each !== "closed") ?? faults.at(-1);
  return [{ from: link.by, to: link.peer, ...(fault !== undefined && { fault }) }];
}
