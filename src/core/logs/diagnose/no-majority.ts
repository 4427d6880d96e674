/** Finds when too few voters were left, or when members went on asking for votes in vain. */
import { type Finding, changeBy } from "../../diagnosis/index.ts";
import { firstFrom, justAfter } from "../history/fact-index.ts";
import { isStepDown } from "../history/lost-leaders.ts";
import type { TimedFact, TimedSign } from "../history/log-history.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { lacksLines } from "../read/unread-lines.ts";
import { type Course, unlessLasting } from "./course.ts";
import { NOTICE_MS } from "../read/times.ts";
import { evidenceOf } from "./evidence.ts";
import { type Span, TOGETHER_MS, roundsIn, roundsOf, signsIn, staleTerms } from "./rounds.ts";
import { REPEATED_MS, WIN_MS, beginningOf } from "./leader-loss.ts";
import { during } from "../../base/index.ts";
import { isProbable } from "../read/signs/sign.ts";

/** Assume at least this many voters when no line lists all members. */
const LEAST_VOTERS = 3;
/** So many rounds without a winner are no ordinary election. */
const ROUNDS = 3;
/** The longest usual election timeout. */
const ROUND_MS = 12_000;
/** These make requests time out even with a majority. */
const STALLING = new Set(["slow-disk", "behind", "not-joined"]);

/** `causes`: the problems of single members. */
export function findNoMajority(course: Course, causes: readonly Finding[]): readonly Finding[] {
  // Members that have come back unseen would add up.
  const counted = course.history.isInconclusive ? [] : tooFewVoters(course, causes);
  const asked = unansweredSpans(course, causes)
    .filter((span) => !hasJustBegun(span, causes, course))
    .filter(({ from, until }) => !counted.some((span) => span.from <= until && from <= span.until));
  return [...counted, ...asked].flatMap((span) =>
    findingOf(span, counted.includes(span), causes, course),
  );
}

function outAt(causes: readonly Finding[], at: number): readonly Finding[] {
  return causes.filter(({ from, until = Infinity }) => from <= at && at < until);
}

function tooFewVoters(course: Course, all: readonly Finding[]): readonly Span[] {
  const { members, areAllMembersKnown } = course.history;
  const causes = all
    .filter(({ effect }) => effect === "no-vote")
    .toSorted((a, b) => a.from - b.from);
  const spans: Span[] = [];
  let open: readonly Finding[] = [];
  for (const cause of causes) {
    const { from } = cause;
    open = [...outAt(open, from), cause];
    if (from < (spans.at(-1)?.until ?? -Infinity)) continue;
    const voters = members.flatMap(({ name }) => {
      const { life, isLearner } = course.statusAt(name, from) ?? {};
      // A member that has formed a cluster of its own drops the others, but they go on.
      const goesOn =
        course.isWithLeader(name, from) &&
        course.next(`writes ${name}`, from) < course.next(`start ${name}`, from);
      return (life === "absent" && !goesOn) || isLearner ? [] : name;
    });
    // An even number of known members suggests one more.
    const odd = voters.length + 1 - (voters.length % 2);
    const size = areAllMembersKnown ? voters.length : Math.max(odd, LEAST_VOTERS);
    const isTooFew = (lasting: readonly Finding[]): boolean => {
      const out = new Set(lasting.flatMap((each) => each.members));
      return 2 * (size - voters.filter((name) => out.has(name)).length) <= size;
    };
    if (!isTooFew(open)) continue;
    const elected = course.nextWin(justAfter(from));
    const later = during(causes, from, elected).filter(
      (each) => each.from > from && each.from < elected,
    );
    const near = [...open, ...later];
    const ends = near.map(({ until = Infinity }) => until).toSorted((a, b) => a - b);
    const until = Math.min(elected, ends.find((at) => !isTooFew(outAt(near, at))) ?? Infinity);
    const late = Math.min(until, course.end);
    // A leader that stays one has members that these logs don't name.
    const mustStepDown =
      course.system?.stepsDown === true && open.every(({ kind }) => kind !== "behind");
    const limitMs = mustStepDown ? NOTICE_MS : areAllMembersKnown ? Infinity : REPEATED_MS;
    const leader = course.reignAt(late - 1)?.leader.name;
    const ledOn =
      late - from > limitMs &&
      leader !== undefined &&
      !open.some((cause) => cause.members.includes(leader));
    // A sole voter that is back has lacked nobody.
    if (size === 1 && until < Infinity) continue;
    if (!ledOn && late - from > TOGETHER_MS) spans.push({ from, until });
  }
  return spans;
}

/** Without a known leader, members that have no problem of their own keep saying so. */
function unansweredSpans(course: Course, causes: readonly Finding[]): readonly Span[] {
  const own = causes.filter(({ kind, effect }) => kind !== "unreachable" && effect === "no-vote");
  const isSlow = outAt(causes, course.end).some(({ kind }) => STALLING.has(kind));
  const signs = course.signs("no-majority").filter(
    ({ at, by, sign }) =>
      sign.basis !== "supporting" &&
      !(isSlow && sign.detail === "stalls") &&
      // A member that is leaving hears from no leader.
      course.statusAt(by, at)?.why !== "shutdown" &&
      course.reignAt(at) === undefined &&
      !outAt(own, at + NOTICE_MS).some(({ members }) => members.includes(by)),
  );
  // Some lines tell of a winner without naming it as Raft does.
  const news = course.signs("leads").filter(({ sign }) => sign.needsNoLeader);
  // Only a leader's entries make a member log that it lacks earlier ones.
  const reached = course.isBrief
    ? course.history.signs.filter(({ sign }) => sign.kind === "behind" && !("peer" in sign))
    : [];
  const spans: Span[] = [];
  let first = 0;
  for (const [index, { lastAt, at, by }] of signs.entries()) {
    const elected = course.nextWin(at);
    // A follower of hashicorp/raft doesn't name the leader that it has found.
    const found = course.system?.namesLeader
      ? Infinity
      : Math.min(
          course.next(`follower ${by}`, lastAt),
          news[firstFrom(news, lastAt)]?.at ?? Infinity,
          reached.find((each) => each.by === by && each.at > lastAt)?.at ?? Infinity,
        );
    const again = Math.min(elected, lastAt + REPEATED_MS, found + ROUND_MS);
    if ((signs[index + 1]?.at ?? Infinity) < again) continue;
    const run = signs.slice(first, index + 1);
    first = index + 1;
    const silent = isOverUnsaid(by, lastAt, course) ? lastAt : Infinity;
    const until = Math.min(
      elected <= lastAt + REPEATED_MS ? elected : Math.min(elected, silent),
      found,
    );
    const from = run[0]?.at ?? 0;
    const since = Math.max(from, course.last("start", lastAt));
    const isStated = run.some(({ sign }) => sign.detail === undefined && !isProbable(sign));
    const isLong = lastAt - since >= NOTICE_MS && run.length >= 2;
    const isBlocked = outAt(causes, course.end).some(({ kind }) => kind === "unreachable");
    const isVain = roundsIn(run) >= (isBlocked && course.reigns.length === 0 ? 2 : ROUNDS);
    const isStale = staleTerms(course, from, until) !== undefined;
    if (isLong || (until === Infinity && (isStated || course.isPaste || isStale || isVain)))
      spans.push({ from, until });
  }
  return spans;
}

/** The member stopped complaining, or somebody has led since without a line about its election. */
function isOverUnsaid(by: string, lastAt: number, course: Course): boolean {
  // Among warnings, no win shows.
  const later = lastAt + (course.history.isInconclusive ? 2 * ROUND_MS : REPEATED_MS);
  if (course.end <= later) return false;
  const { facts } = course.history;
  return (
    course.endOf(by) > later ||
    besideElections(facts).some((each) => each.at > later && isStepDown(each))
  );
}

/** Only the leader has failed, a moment ago, and the first election may well be won. */
function hasJustBegun({ from, until }: Span, causes: readonly Finding[], course: Course): boolean {
  const late = course.lastMoment(until);
  if (late - from >= WIN_MS || staleTerms(course, from, until) !== undefined) return false;
  const gone = outAt(causes, late).filter(({ kind }) => kind === "unreachable");
  const isLoss = ({ fact }: TimedFact): boolean =>
    fact.type === "follows" && fact.lost !== undefined;
  return gone.length === 1 && course.history.facts.some(isLoss);
}

function isAllKnown({ history }: Course, { from, until }: Span): boolean {
  return history.areAllMembersKnown && !lacksLines(history, from, until);
}

/** A request that times out doesn't show that its writer has no leader. */
function aloneIn(signs: readonly TimedSign[], hasSteppedDown: boolean): string {
  if (hasSteppedDown) return "stepped down";
  return signs.every(({ sign }) => sign.detail === "stalls") ? "stalls" : "no leader";
}

/** The members out of reach that may be why the writers of these lines have no majority. */
function blocking(lasting: readonly Finding[], signs: readonly TimedSign[]): number {
  return lasting.filter(({ kind, detail, members }) => {
    // A member that shows only by its elections or its term does get through.
    if (kind !== "unreachable" || detail === "disrupts" || detail === "higher term") return false;
    return detail !== "shutdown" || signs.some(({ by }) => !members.includes(by));
  }).length;
}

/** Whom these lines speak for. That all their writers are gone says nothing of the rest. */
function witnessesOf(
  signs: readonly TimedSign[],
  running: readonly string[],
  rounds: number,
): readonly string[] {
  if (running.length === 0) return [...new Set(signs.map(({ by }) => by))];
  const askers = running.filter((name) => signs.some(({ by, sign }) => by === name && sign.detail));
  return rounds > 0 && askers.length > 0 ? askers : running;
}

/** The members that run at the end of the span, and may lack a majority. */
function runningIn(
  { from, until }: Span,
  isCounted: boolean,
  lasting: readonly Finding[],
  course: Course,
): readonly string[] {
  const [signs, late] = [signsIn(course, from, until), course.lastMoment(until)];
  const isRunning = (name: string): boolean => {
    const { life } = course.statusAt(name, late) ?? {};
    const isOut = lasting.some(
      ({ members, effect }) => effect === "no-vote" && members.includes(name),
    );
    // A stream is held by some of the servers, and only its own lines say by which.
    // Unless the voters were counted, those who say nothing may well have a leader.
    const mustSay = isOut || ((!isCounted || course.history.groups.length > 1) && signs.length > 0);
    return (
      life !== "down" &&
      life !== "absent" &&
      course.endOf(name) >= from &&
      (!mustSay || signs.some(({ by }) => by === name))
    );
  };
  return course.history.members.map(({ name }) => name).filter(isRunning);
}

function mayHaveBegunUnseen(from: number, [first]: readonly TimedSign[], course: Course): boolean {
  return (
    course.reignsBefore(from).at(-1)?.end?.isInGap === true ||
    (first !== undefined &&
      course.reignsBefore(from).length === 0 &&
      course.beginsAmid(first.by, from)) ||
    ((course.isPaste || from - course.begin < NOTICE_MS) &&
      course.last("start", from) === -Infinity &&
      course.reignAt(course.begin) === undefined)
  );
}

function findingOf(
  { from, until }: Span,
  isCounted: boolean,
  causes: readonly Finding[],
  course: Course,
): readonly Finding[] {
  const signs = signsIn(course, from, until);
  const late = course.lastMoment(until);
  const lasting = outAt(causes, late);
  const others = runningIn({ from, until }, isCounted, lasting, course);
  // A cluster that is shut down as a whole, or starts, lacks nothing.
  const ranOn = course.history.members.some(({ name }) => {
    const at = from + TOGETHER_MS;
    return course.statusAt(name, at)?.life !== "down" && course.endOf(name) > at;
  });
  const isShutDown = outAt(causes, from).every(({ detail }) => detail === "shutdown");
  if (isCounted && (isShutDown ? !ranOn || others.length === 0 : !ranOn && until < Infinity))
    return [];
  const blocked = blocking(lasting, signs);
  const isBlocked = isCounted || blocked > 0;
  const rounds = roundsOf({ from, until }, isBlocked, course);
  const { members } = course.history;
  const out = new Set([
    ...signs.map(({ by }) => by),
    ...lasting.flatMap((cause) =>
      cause.effect === "no-vote" ? cause.members.filter((name) => course.isMember(name)) : [],
    ),
  ]);
  // Those who say nothing may be enough for a leader of their own.
  const mayLeadElsewhere = 2 * out.size < Math.max(members.length, LEAST_VOTERS);
  const isSteppingDown = signs[0]?.sign.detail === undefined && !isProbable(signs[0]?.sign);
  // Candidates try again at once. Where they seem not to, lines were left out.
  const hasGaps = !isBlocked && rounds > 0 && (late - from) / rounds > ROUND_MS;
  const alone = aloneIn(signs, isSteppingDown && course.system?.groups?.logsStepDown === true);
  const isRefused = signs.some(({ sign }) => sign.detail === "refused");
  const shown = isRefused ? "refused" : rounds > 0 ? "votes" : alone;
  const size = Math.max(members.length, course.history.areAllMembersKnown ? 0 : LEAST_VOTERS);
  // One peer out of reach explains neither that, among three, nobody wins, nor requests that stall.
  const isCutOff = blocked > (shown === "stalls" ? 1 : 0) && 2 * blocked >= size;
  const lags = lasting.some(({ kind, effect }) => kind === "behind" && effect === "no-vote");
  const evidence = evidenceOf(signs, course);
  return [
    {
      kind: "no-majority",
      members: [],
      others: isBlocked ? others : witnessesOf(signs, others, rounds),
      from,
      until: unlessLasting(until),
      began: changeBy(from, isSteppingDown || !mayHaveBegunUnseen(from, signs, course)),
      count: isCounted || isCutOff ? rounds : roundsOf({ from, until }, false, course),
      confidence: isCounted && isAllKnown(course, { from, until }) ? "proven" : "probable",
      detail: isCounted && lags ? "behind" : isCounted || isCutOff ? undefined : shown,
      amount: staleTerms(course, from, until),
      ...(!isBlocked && beginningOf(from, course)),
      effect: hasGaps || (!isCounted && mayLeadElsewhere) ? "risk" : undefined,
      evidence:
        evidence.length > 0 ? evidence : lasting.flatMap((cause) => cause.evidence.slice(0, 1)),
    },
  ];
}
