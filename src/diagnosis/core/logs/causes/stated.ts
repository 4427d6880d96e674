/** Finds which of the history's conditions are problems, and how bad. */
import { countIn } from "../history/links.ts";
import { type ProblemFinding, KINDS } from "#workbench/core/problems/index.ts";
import type { FailingLink } from "#viewer/core/protocol/index.ts";
import { isSameExit } from "../history/conditions/deaths.ts";
import { wouldStateTrouble } from "../history/hints.ts";
import { silenceTells } from "../place/coverage.ts";
import { CLOCK_ERROR_MS, EXIT_MS, NOTICE_MS } from "../read/times.ts";
import { type Lookup, mayOutvote, unlessOngoing } from "../history/lookup.ts";
import { evidenceOf } from "./evidence.ts";
import { during } from "#viewer/core/base/index.ts";
import type { BlamedSign, Condition } from "../history/log-history.ts";

/** A line that only suggests slowness must appear in this many different seconds to count. */
const SUGGESTIONS = 3;

export function findStated(lookup: Lookup): readonly ProblemFinding[] {
  const hasFaded = ({ until, fadesAt }: Condition): boolean =>
    until === Infinity && lookup.now > lookup.end && lookup.now >= fadesAt;
  return lookup.history.conditions
    .map((each) => (hasFaded(each) ? { ...each, until: each.lastAt } : each))
    .filter((each) => !isRoutine(each, lookup) && !isReplayed(each, lookup))
    .filter((each) => !isOfStoppedMember(each, lookup))
    .map((each) => buildFinding(each, lookup));
}

/**
 * Rule 8: a member that is down or refuses connections isn't slow, even if its absence is too short
 * to be a problem.
 */
function isOfStoppedMember({ kind, member, lines }: Condition, lookup: Lookup): boolean {
  if (kind !== "slow-network" || member === undefined) return false;
  const isStopped = ({ at }: BlamedSign): boolean =>
    lookup.statusAt(member, at)?.life === "down" ||
    during(lookup.history.links, at - CLOCK_ERROR_MS, at + CLOCK_ERROR_MS).some(
      ({ peer, fault }) => peer === member && fault === "refused",
    );

  let unexplained = 0;
  for (const line of lines) {
    if (!isStopped(line)) unexplained += 1;
    if (unexplained === SUGGESTIONS) return false;
  }

  return unexplained < lines.length;
}

/** Whether healthy clusters log this condition too, when a member starts, catches up or leaves. */
function isRoutine(condition: Condition, lookup: Lookup): boolean {
  const { kind, from, until, began, basis, lines } = condition;
  if (kind === "removed") return isOrderlyRemoval(condition, lookup);
  if (lines.some(({ sign }) => sign.isFatal || sign.lastsUntilRestart)) return false;

  const mainLines = lines.filter(({ sign }) => sign.basis !== "supporting");
  if (kind === "behind" && basis === "hinted") return isLogProbe(condition, mainLines, lookup);
  if (isCatchUpRequest(condition, mainLines, lookup)) return true;

  const isSuggestedSlowness = KINDS[kind].ends === "quiet" && basis !== "stated";
  if (isSuggestedSlowness) return isHarmlessDelay(condition, mainLines, lookup);
  if (kind === "not-a-member" && isBrieflyUnknown(condition, lookup)) return true;

  // A certificate may have been rejected since long before the log begins.
  if (kind === "certificate" && began.earliest === -Infinity) return false;
  if (KINDS[kind].fault !== undefined) return until <= from + NOTICE_MS;

  return KINDS[kind].mayPass === true && endsSoonAfterStart(condition, lookup);
}

/** A new leader finds the end of a follower's log by a rejected append. Both sides may log it. */
function isLogProbe(
  { from, until }: Condition,
  mainLines: readonly BlamedSign[],
  { history }: Lookup,
): boolean {
  const isOnce = countIn(mainLines) <= 2 && mainLines.every(({ sign }) => sign.basis === "symptom");
  const mayHaveNewLeader =
    history.leaders.length > 0 ||
    history.facts.some(({ fact }) => fact.type === "role" || fact.type === "started");

  return until - from < NOTICE_MS || (isOnce && mayHaveNewLeader);
}

/** A follower that has just found its leader asks once for the entries that it missed. */
function isCatchUpRequest(
  { member = "", lastAt }: Condition,
  mainLines: readonly BlamedSign[],
  lookup: Lookup,
): boolean {
  const asksOnce = mainLines[0]?.sign.detail === "resend" && isOncePerStart(mainLines, lookup);
  if (!asksOnce) return false;

  const foundLeaderAt = lookup.next(`joins ${member}`, lastAt - CLOCK_ERROR_MS);
  return foundLeaderAt <= lastAt + CLOCK_ERROR_MS;
}

/** Whether hints of slowness are few and over, or are due to a failing link or a start. */
function isHarmlessDelay(
  { member = "", lastAt }: Condition,
  mainLines: readonly BlamedSign[],
  lookup: Lookup,
): boolean {
  const { leaders, coverage, links } = lookup.history;

  // Rule 2: a leader's late heartbeats end with its leadership.
  const isReplaced =
    mainLines.every(({ sign }) => sign.detail === "heartbeat") &&
    (lookup.leadershipAt(lookup.end)?.leader.name ?? member) !== member;
  const hasPassed = isReplaced || lookup.end > lastAt + NOTICE_MS || wouldStateTrouble(coverage);
  if (mainLines.length < SUGGESTIONS && leaders.length > 0 && hasPassed) return true;

  // A failing link delays heartbeats too, and is the stronger evidence.
  const isDueToLink = ({ sign, at }: BlamedSign): boolean =>
    sign.detail === "heartbeat" && during(links, at - NOTICE_MS, at + NOTICE_MS).length > 0;
  if (leaders.length > 0 && mainLines.every(isDueToLink)) return true;

  return lastAt - lookup.last("start", lastAt) < NOTICE_MS;
}

/** Members that start, stop or catch up don't know each other for a moment. */
function isBrieflyUnknown(
  { member = "", from, until, lastAt, lines }: Condition,
  lookup: Lookup,
): boolean {
  if (lines.every(({ isTurned }) => isTurned)) return true;
  if (lookup.statusAt(member, from)?.isLearner) return true;

  return lastAt - from < NOTICE_MS / 2 && lookup.isWithLeader(member, Math.min(until, lookup.end));
}

/** Whether the condition's end and all its lines come soon after it began, or after a start. */
function endsSoonAfterStart({ from, until, lines }: Condition, lookup: Lookup): boolean {
  const isEarly = (at: number): boolean =>
    at <= Math.max(from, lookup.last("start", at)) + NOTICE_MS;
  return isEarly(until) && lines.every((line) => isEarly(line.lastAt));
}

/** Whether this is an orderly removal: the others removed the member, and it exited for good. */
function isOrderlyRemoval({ member, from, lastAt, lines }: Condition, lookup: Lookup): boolean {
  const { events, coverage } = lookup.history;
  const removal = events.findLast(
    (each) => each.type === "removed" && each.member.name === member && each.at < from + NOTICE_MS,
  );

  return (
    removal !== undefined &&
    Math.max(lastAt, lookup.endOf(member ?? "")) < removal.at + NOTICE_MS &&
    lookup.next(`start ${member}`, removal.at) > lastAt &&
    lines.every(({ sign }) => sign.detail !== "unaware") &&
    [...coverage.keys()].some((name) => name !== member)
  );
}

/**
 * Whether an alarm is an old one that a member replays while it catches up. Either the alarm is
 * cleared faster than an operator could, or a member that cleared it earlier doesn't log it again.
 */
function isReplayed({ kind, from, until, lines }: Condition, lookup: Lookup): boolean {
  const { habits, coverage } = lookup.history;
  if (!habits.sharesAlarms || (kind !== "quota" && lines[0].sign.detail !== "alarm")) return false;

  const isSilent = (name: string): boolean =>
    lines.every(({ by }) => by !== name) &&
    lookup.isWithLeader(name, from) &&
    silenceTells(coverage.get(name), from, from + CLOCK_ERROR_MS);

  return lookup
    .signs(kind)
    .some(
      ({ sign, by, at }) =>
        sign.isOver && (at < from ? isSilent(by) : at === until && at < from + CLOCK_ERROR_MS),
    );
}

function buildFinding(condition: Condition, lookup: Lookup): ProblemFinding {
  const { kind, member, from, began, until, basis, lines } = condition;
  const stated = lines.filter(({ sign }) => sign.basis === undefined);
  const best = stated.length > 0 ? stated : lines.filter(({ sign }) => sign.basis !== "supporting");
  const told = pickMostSpecific(best) ?? lines[0];
  const { detail, address, otherAddress, sender, isLearner } = told.sign;

  const crashes = findCrashes(condition, lookup);
  // In a long crash loop, one record stands for several crashes.
  const isLowerBound = lines.some(({ sign, at, lastAt }) => sign.isFatal && lastAt - at > EXIT_MS);

  const { sign: source } = crashes[0] ?? told;
  const measured: readonly BlamedSign[] = stated.length > 0 ? stated : lines;
  const dropped = kind === "forced-cluster" ? findDropped(lines[0], lookup) : [];

  return {
    kind,
    members: member === undefined ? [] : [member],
    others: [...new Set([...lines.flatMap(({ other }) => other ?? []), ...dropped])].toSorted(),
    from,
    began,
    until: KINDS[kind].ends === "moment" ? from : unlessOngoing(until),
    count:
      Math.max(crashes.length, isLowerBound ? countCrashedRuns(condition, lookup) : 0) ||
      countIn(best.filter(({ sign }) => detail !== "failing" || sign.detail === detail)),
    isLowerBound,
    confidence: basis === "stated" ? "proven" : "probable",
    detail: chooseDetail(condition, detail, crashes),
    address,
    otherAddress,
    sender,
    isLearner,
    forMs: measured.reduce((most, { sign }) => Math.max(most, sign.forMs ?? 0), 0) || undefined,
    isFatal: crashes.length > 0,
    crashedAt: crashes[0]?.at,
    wasLeader: member !== undefined && lookup.leads(member, lines[0].at - 1),
    effect: chooseEffect(condition, detail, crashes, lookup),
    evidence: evidenceOf(
      lines,
      lookup,
      ({ sign }) =>
        source.detail !== undefined &&
        sign.detail === source.detail &&
        sign.isFatal === source.isFatal,
    ),
    links: findFailingLinks(condition),
  };
}

/**
 * Prefers the error itself to the summary that often follows it, or that doesn't say which of a
 * certificate's dates is wrong.
 */
function pickMostSpecific(lines: readonly BlamedSign[]): BlamedSign | undefined {
  return (
    lines.findLast(({ sign }) => sign.detail && !sign.isSummary && sign.detail !== "dates") ??
    lines.findLast(({ sign }) => sign.detail) ??
    lines.at(-1)
  );
}

/** The first fatal line of each crash. */
function findCrashes({ member, lines }: Condition, lookup: Lookup): readonly BlamedSign[] {
  return lines
    .filter(({ sign }) => sign.isFatal)
    .filter((line, index, all) => {
      const before = all[index - 1];
      if (before === undefined || !isSameExit(before, line, lookup)) return true;
      return lookup.last(`start ${member}`, line.at) > before.at;
    });
}

function chooseDetail(
  { kind, lines }: Condition,
  loggedDetail: string | undefined,
  crashes: readonly BlamedSign[],
): string | undefined {
  if (kind === "certificate" && lines.every(({ isTurned }) => isTurned)) return "distrusts";
  if (loggedDetail === "alarm") return "differs";
  return crashes[0]?.sign.detail ?? loggedDetail;
}

/** The condition's effect, if that differs from the usual one of its kind. */
function chooseEffect(
  { kind, member = "", basis }: Condition,
  loggedDetail: string | undefined,
  crashes: readonly BlamedSign[],
  lookup: Lookup,
): ProblemFinding["effect"] {
  if (loggedDetail === "alarm") return "no-writes";
  // A mere hint is not enough to count a voter as lost.
  if (basis === "hinted") return "risk";
  if (KINDS[kind].fault === undefined) return undefined;

  // A rejection may not cost a vote: the rejected members may have a majority among themselves, and
  // a sole voter needs no peers.
  const mayWork =
    lookup.leaderships.length === 0
      ? lookup.endOf(member) === -Infinity && mayOutvote(lookup)
      : lookup.history.members.length === 1 && crashes.length === 0;
  return mayWork ? "risk" : undefined;
}

/** How many runs of the member have ended with a fatal line. */
function countCrashedRuns({ member, from, lastAt, lines }: Condition, { history }: Lookup): number {
  const restarts = history.events.filter(
    ({ type, member: { name }, until = from }) =>
      type === "restarted" && name === member && until > from && until <= lastAt,
  );
  return Math.min(restarts.length + 1, countIn(lines.filter(({ sign }) => sign.isFatal)));
}

/** The members that were dropped from the member list when a new cluster was forced. */
function findDropped({ by, at }: BlamedSign, lookup: Lookup): readonly string[] {
  const { facts, members } = lookup.history;
  const kept = facts.findLast(
    (each) =>
      each.owner.name === by &&
      Math.abs(each.at - at) < NOTICE_MS &&
      each.fact.learners !== undefined,
  )?.fact.names;

  return members.flatMap(({ name, names }) => {
    const wasMember = name !== by && lookup.statusAt(name, at - 1)?.life !== "absent";
    return wasMember && kept?.some((each) => names.includes(each)) === false ? name : [];
  });
}

/** The failing links of a condition. Each goes from the refused member to the refusing one. */
function findFailingLinks({ kind, lines }: Condition): readonly FailingLink[] {
  const { fault } = KINDS[kind];
  const links = new Map<string, FailingLink>();
  for (const { member, other, isTurned } of lines) {
    if (member === undefined || other === undefined || fault === undefined) continue;
    const [from, to] = isTurned && kind === "certificate" ? [other, member] : [member, other];
    if (!links.has(other) || !isTurned) links.set(other, { from, to, fault });
  }
  return [...links.values()];
}

/** Whether no process has logged more than one of these lines. A follower catches up at each start. */
function isOncePerStart(lines: readonly BlamedSign[], lookup: Lookup): boolean {
  const starts = new Set(lines.map(({ by, at }) => lookup.last(`start ${by}`, at)));
  return countIn(lines) === starts.size;
}
