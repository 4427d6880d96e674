/**
 * Finds the members that started again in a lower term than they had stored. Raft writes a term to
 * disk before it acts in it, so such a member has lost data.
 */
import { entryOf, groupBy } from "#viewer/core/base/index.ts";
import type { LogMember } from "../place/members/members.ts";
import { PerMember } from "../place/members/per-member.ts";
import { writerOf } from "../read/fact-log.ts";
import { placeIn } from "../read/forms/turned-log.ts";
import { areOfOneLine, lineKey } from "../read/log-fact.ts";
import type { ReadLogs } from "../read/log-reader.ts";
import { isUndated } from "../read/log-time.ts";
import { findTermLine, groupOfTerm, statesOwnTerm } from "../read/term-lines.ts";
import { EXIT_MS, RETRY_MS } from "../read/times.ts";
import {
  type FactIndex,
  between,
  firstFrom,
  justAfter,
  lastBy,
  leadershipFrom,
} from "./fact-index.ts";
import type { StatedTerm, TermDrop, TimedFact } from "./log-history.ts";
import type { Lookup } from "./lookup.ts";

interface DropSources {
  readonly lookup: Lookup;
  readonly index: FactIndex;
  readonly logs: ReadLogs;
  /** Each group's lines that show a leader and its term. */
  readonly leadersOf: (group: string | undefined) => readonly TimedFact[];
}

/** A new or restored cluster begins in this term or an earlier one, and elects in the next. */
const BLANK_TERM = 1;

/** `facts` may be those of many groups, and must be sorted by time. */
export function termDropsIn(
  facts: readonly TimedFact[],
  { lookup, index, logs }: Omit<DropSources, "leadersOf">,
): readonly TermDrop[] {
  if (!lookup.history.events.some(({ type }) => type === "restarted")) return [];

  let leaders: ReadonlyMap<string | undefined, readonly TimedFact[]> | undefined;
  const leadersOf = (group: string | undefined): readonly TimedFact[] => {
    leaders ??= groupBy(facts.filter(showsLeader), groupOfTerm);
    return leaders.get(group) ?? [];
  };

  const sources = { lookup, index, logs, leadersOf };
  return coursesIn(facts).flatMap((course) => {
    const drops: TermDrop[] = [];
    for (let place = 1; place < course.length; place += 1) {
      const isLower = heldIn(course[place] as TimedFact) < heldIn(course[place - 1] as TimedFact);
      const drop = isLower ? dropAt(course, place, sources) : undefined;
      if (drop !== undefined) drops.push(drop);
    }
    return drops;
  });
}

/** The lines in which one member states its term, for each of its groups and Raft ids. */
function coursesIn(facts: readonly TimedFact[]): readonly (readonly TimedFact[])[] {
  type ById = Map<string | undefined, TimedFact[]>;
  const all = new PerMember(() => new Map<string | undefined, ById>());
  facts.forEach((timed, place) => {
    if (timed.term === undefined || !statesOwnTerm(timed.fact)) return;
    const before = facts[place - 1];
    const isNamed = before?.fact.name?.startsWith("peer:") && areOfOneLine(timed, before);
    const byId = entryOf(all.of(timed.owner), groupOfTerm(timed), (): ById => new Map());
    entryOf(byId, isNamed ? before?.fact.name : timed.member, () => []).push(timed);
  });

  return [...all.all.values()].flatMap((own) =>
    [...own.values()].flatMap((it) => [...it.values()]),
  );
}

/** The term that the writer had. A candidate may name the next one without having entered it. */
function heldIn({ fact, term = 0 }: TimedFact): number {
  return fact.role === "candidate" ? term - 1 : term;
}

function isWin({ fact }: TimedFact): boolean {
  return fact.role === "leader" || fact.leads === true;
}

function showsLeader(timed: TimedFact): boolean {
  const { fact, term } = timed;
  return term !== undefined && (isWin(timed) || (fact.type === "follows" && !!fact.leader));
}

/** Judges the step back to `course[place]`. Undefined unless it shows a loss. */
function dropAt(
  course: readonly TimedFact[],
  place: number,
  sources: DropSources,
): TermDrop | undefined {
  const { lookup, index, logs } = sources;
  const low = course[place] as TimedFact;
  const { owner, at } = low;

  // Within one process a term can't go back, so such lines are mixed up or out of order.
  const start = lastBy(index.all(owner, "started"), at);
  const last = course[place - 1] as TimedFact;
  if (start === undefined || start.at <= last.at || !areInOrder(last, low, logs)) return undefined;

  const high = findStored(course, place, start, sources);
  if (high === undefined || isReplaced(owner, high.at, at, sources)) return undefined;
  if (beginsAnew(high, low, sources)) return undefined;

  const next = course.findIndex((each, later) => later > place && heldIn(each) >= heldIn(high));
  const lower = course.slice(place, next < 0 ? undefined : next);
  const before = statedIn(high, between(course, high.at, start.at), logs);
  const after = statedIn(low, lower, logs);

  return {
    member: owner.name,
    group: groupOfTerm(low),
    startedAt: start.at,
    before,
    after: { ...after, term: after.term < before.term ? after.term : heldIn(low) },
    until: course[next]?.at ?? findQuietEnd(lower.at(-1) ?? low, lookup),
  };
}

/** Whether the order of the two lines is certain: their times say so, and their file agrees. */
function areInOrder(first: TimedFact, second: TimedFact, logs: ReadLogs): boolean {
  const isDoubtful = ({ file, at }: TimedFact): boolean =>
    isUndated(at) || (logs.stepsBack.get(file)?.length ?? 0) > 0;
  if (logs.isOrderAssumed || isDoubtful(first) || isDoubtful(second)) return false;
  if (first.file !== second.file) return first.time.hasZone === second.time.hasZone;
  const isSorted = !logs.unordered.has(first.file);
  return !isSorted || placeIn(logs.turned, first) < placeIn(logs.turned, second);
}

/** Whether the member was removed or set up anew between the two times, or has no vote. */
function isReplaced(owner: LogMember, from: number, until: number, sources: DropSources): boolean {
  const { lookup, index } = sources;
  const isNew = index.events(owner, "raft-started", from, until).some(({ fact }) => fact.isNew);
  const isRemoved = lookup.history.events.some(
    ({ type, member, at }) => type === "removed" && member === owner && at > from && at <= until,
  );
  return isNew || isRemoved || lookup.statusAt(owner.name, until)?.isLearner === true;
}

/**
 * The first line of the highest term that is above that of `course[place]`, and had certainly been
 * stored before `start`. A process that dies right after logging a term may not have written it.
 */
function findStored(
  course: readonly TimedFact[],
  place: number,
  start: TimedFact,
  sources: DropSources,
): TimedFact | undefined {
  const { habits } = sources.lookup.history;
  const low = heldIn(course[place] as TimedFact);
  let found: TimedFact | undefined;

  for (let earlier = place - 1; earlier >= 0; earlier -= 1) {
    const line = course[earlier] as TimedFact;
    if (heldIn(line) <= low || (found && heldIn(line) !== heldIn(found))) break;

    const isStored =
      isWin(line) ||
      habits.storesTerm === "before logging it" ||
      (habits.storesTerm === undefined && ranOnAfter(line, start, sources));
    if (isStored) found = line;
  }

  return found;
}

/** Whether the line's process went on logging for a while, without trouble with its disk. */
function ranOnAfter(line: TimedFact, start: TimedFact, sources: DropSources): boolean {
  const { lookup, index, logs } = sources;
  const { owner, at, time } = line;
  const nextStart = index.events(owner, "started", justAfter(at), start.at)[0] ?? start;

  // The end of a file counts if the next process writes to another one.
  const fileEnd = at + (logs.ends.get(writerOf(line)) ?? -Infinity) - time.at;
  const lastAt = Math.max(
    index.last(owner, nextStart.at)?.at ?? at,
    nextStart.at - (logs.termLines.silences.get(lineKey(nextStart)) ?? Infinity),
    fileEnd < nextStart.at ? fileEnd : at,
  );

  const signs = between(lookup.history.signs, at, Math.min(at + RETRY_MS, nextStart.at));
  const hadTrouble = signs.some(
    ({ by, sign: { kind, isFatal } }) =>
      by === owner.name && (isFatal || kind === "disk-full" || kind === "slow-disk"),
  );
  return lastAt - at > EXIT_MS && !hadTrouble;
}

/**
 * Whether the group's terms have begun again, as in a restored cluster or a topic that was created
 * anew. A member without any data counts as wiped only if the old cluster is seen to go on.
 */
function beginsAnew(high: TimedFact, low: TimedFact, { lookup, leadersOf }: DropSources): boolean {
  const leaders = leadersOf(groupOfTerm(low));
  const next = leaders[firstFrom(leaders, low.at)];
  const term = next?.term ?? Infinity;
  if (term < heldIn(high) + Number(next !== undefined && isWin(next))) return true;

  // A winner may have logged its term only as a candidate.
  const { groups } = lookup.history.habits;
  const won = groups ? undefined : leadershipFrom(lookup.leaderships, low.at);
  if ((won?.term ?? Infinity) < heldIn(high)) return true;
  if (heldIn(low) > BLANK_TERM) return false;

  // Where groups and their replicas come and go, blank ones are routine.
  return groups !== undefined || !next || term <= BLANK_TERM + 1;
}

/** Where followers log no term, a member that stops campaigning has caught up unseen. */
function findQuietEnd({ owner, at }: TimedFact, lookup: Lookup): number {
  const { namesLeader, groups } = lookup.history.habits;
  const isSilent = !namesLeader || groups !== undefined;
  return isSilent && lookup.endOf(owner.name) > at + RETRY_MS ? at : Infinity;
}

/** `line`, or another of `near` with its term, if the text of that one was kept. */
function statedIn(line: TimedFact, near: readonly TimedFact[], logs: ReadLogs): StatedTerm {
  const { file, line: number, term = 0, at } = line;
  const same = [line, ...near.filter((each) => each.term === term)];
  const kept = findTermLine(logs.termLines, same);
  const keptAt = kept && same.find((each) => lineKey(each) === lineKey(kept))?.at;
  return { file, line: number, term, ...kept, at: keptAt ?? at };
}
