/** Holds one claim against the true past. */
import { firstIndexWhere } from "#viewer/core/base/index.ts";
import { type Claim, type Happening, type Spell, isSpell } from "./claims.ts";
import {
  type TrueEvent,
  type TrueMoment,
  type TruePast,
  canCommit,
  follows,
  isLinked,
  reaches,
  reachesMajority,
} from "./true-past.ts";

export interface Hearing {
  readonly truth: TruePast;
  readonly delayMs: number;
  /** When the claim was read. */
  readonly now: number;
  /** The member whose exporter the viewer watched at that time, if any. */
  readonly watchedAt: (at: number) => string | undefined;
}

/**
 * `wrong`: it was never so. `mistimed`: it was so, but at another time. `winners`: the winner or the
 * term is wrong. `replaced`: the member that is called the leader had a successor by then.
 */
type Ruling = "wrong" | "mistimed" | "winners" | "replaced" | undefined;
type Test = (moment: TrueMoment) => boolean;

export function judgeClaim(claim: Claim, hearing: Hearing): Ruling {
  const ruling = isSpell(claim) ? judgeSpell(claim, hearing) : judgeHappening(claim, hearing);
  return ruling ?? (claim.isOfLeader && wasReplaced(claim, hearing) ? "replaced" : undefined);
}

export function momentsIn(
  { moments }: TruePast,
  from: number,
  until: number,
): readonly TrueMoment[] {
  return between(moments, from, until);
}

/** The items must be in the order of time. */
export function between<Item extends { readonly at: number }>(
  items: readonly Item[],
  from: number,
  until: number,
): readonly Item[] {
  const indexOf = (at: number): number =>
    firstIndexWhere(0, items.length, (index) => items[index]!.at >= at);
  return items.slice(indexOf(from), indexOf(until + 1));
}

export function longestRun(moments: readonly TrueMoment[], test: Test): number {
  let longest = 0;
  let since: number | undefined;
  for (const moment of moments) {
    since = test(moment) ? (since ?? moment.at) : undefined;
    longest = Math.max(longest, moment.at - (since ?? moment.at));
  }
  return longest;
}

function judgeSpell(claim: Spell, { truth, delayMs, now, watchedAt }: Hearing): Ruling {
  const { from, until = now } = claim;
  const holds = testOf(claim, watchedAt);
  const within = momentsIn(truth, from, until);

  // The truth is sampled, so it may lack a state that lasted only a moment.
  if (until - from < 500 && (claim.type === "no leader" || claim.type === "two leaders")) {
    return undefined;
  }

  if (!momentsIn(truth, from - delayMs, until + delayMs).some(holds)) return "wrong";
  const claimed = claim.mayEndEarlier ? within.slice(0, within.findLastIndex(holds) + 1) : within;
  if (longestRun(claimed, (moment) => !holds(moment)) > delayMs) return "mistimed";

  const goesOn = extentOf(claim);
  if (goesOn === undefined) return undefined;

  // A reign may be too short for the samples.
  const holdsIn = (begin: number, end: number): boolean =>
    momentsIn(truth, begin, end).every(goesOn) &&
    (claim.type !== "no leader" ||
      !truth.events.some(({ type, at }) => type === "won" && at >= begin - 500 && at <= end));

  const isLate = !claim.mayBeginEarlier && holdsIn(from - delayMs, from);
  const isEarly = !claim.mayEndLater && until + delayMs < now && holdsIn(until, until + delayMs);
  return isLate || isEarly ? "mistimed" : undefined;
}

/** For the spells whose length is told: what shows that they had begun earlier, or went on. */
function extentOf(claim: Spell): Test | undefined {
  const [member = ""] = claim.members;
  if (claim.type === "no leader") return ({ claimants }) => claimants.length === 0;
  if (claim.type === "split") return (moment) => hasSides(moment, claim.sides!, true);
  if (claim.type !== "down") return undefined;
  return ({ voters, running, frozen }) =>
    voters.includes(member) && ![...running, ...frozen].includes(member);
}

export function testOf(
  { type, members, other, sides = [] }: Spell,
  watchedAt: Hearing["watchedAt"],
): Test {
  const [member = ""] = members;
  const leader = other ?? "";

  const tests: Record<Spell["type"], Test> = {
    down: ({ running }) => !running.includes(member),
    "cut off": (moment) =>
      moment.voters.some((each) => !isLinked(moment, each, member)) &&
      !reachesMajority(moment, member),
    "out of reach": (moment) =>
      !moment.running.includes(member) ||
      !isLinked(moment, other ?? watchedAt(moment.at) ?? member, member),
    split(moment) {
      // A crash neither ends nor changes a split, so the running members are enough to bear it out.
      const running = sides.map((side) => side.filter((each) => moment.running.includes(each)));
      const isWitnessed = running.filter((side) => side.length > 0).length > 1;
      return hasSides(moment, isWitnessed ? running : sides, sides.length > 2);
    },
    link: (moment) => !reaches(moment, member, leader),
    unanswered: (moment) => moment.claimants.includes(leader) && !follows(moment, member, leader),
    behind: ({ commits }) => commits.get(member)! < Math.max(...commits.values()),
    "no leader": (moment) =>
      !moment.claimants.some(
        (each) => canCommit(moment, each) && follows(moment, other ?? each, each),
      ),
    "two leaders": ({ claimants, lingering = [] }) =>
      members.filter((each) => claimants.includes(each) || lingering.includes(each)).length > 1,
    "no majority": (moment) =>
      !(other ? [other] : moment.running).some((each) => reachesMajority(moment, each)),
    "lacks majority": (moment) => moment.claimants.includes(leader) && !canCommit(moment, leader),
    "sees minority": (moment) => !reachesMajority(moment, leader),
    "no commit": ({ claimants, commits, logEnds }) =>
      claimants.some((each) => logEnds.get(each)! > commits.get(each)!),
  };

  return tests[type];
}

/**
 * No link joins two sides. That the members of a side reach each other is claimed only where the
 * sides are counted: "a was cut off from b and c" says nothing of b and c.
 */
export function hasSides(
  moment: TrueMoment,
  sides: readonly (readonly string[])[],
  areWhole: boolean,
): boolean {
  // A member that joins later has no links yet.
  const existing = sides.map((side) => side.filter((each) => moment.terms.has(each)));
  return existing.every((side) => {
    const beyond = existing.filter((each) => each !== side).flat();
    if (side.some((a) => beyond.some((b) => isLinked(moment, a, b)))) return false;
    if (!areWhole) return true;
    const running = side.filter((each) => moment.running.includes(each));
    const joined = new Set(running.slice(0, 1));
    for (const a of joined) for (const b of side) if (isLinked(moment, a, b)) joined.add(b);
    return running.every((each) => joined.has(each));
  });
}

function judgeHappening(claim: Happening, hearing: Hearing): Ruling {
  const { from, mayBeginEarlier } = claim;
  const { truth, delayMs } = hearing;
  const times = trueTimes(claim, truth);
  const isOnTime = times.some(
    (at) => at <= from + delayMs && (mayBeginEarlier || at >= from - delayMs),
  );
  const isNear = isOnTime || times.some((at) => Math.abs(at - from) < 30_000);
  if (claim.type === "won" ? !isNear : !hadTerm(claim, hearing)) return "winners";
  if (claim.rounds !== undefined && claim.rounds.count > trueRounds(claim, hearing)) return "wrong";
  if (claim.lost?.how === "was cut off" && !wasLastLeader(claim, hearing)) return "wrong";
  if (isOnTime) return undefined;

  return isNear ? "mistimed" : "wrong";
}

function hadTerm(
  { members: [member], term, from }: Happening,
  { truth, delayMs }: Hearing,
): boolean {
  if (term === undefined) return true;
  const until = from + delayMs;
  return (
    truth.events.some((each) => each.member === member && each.term === term && each.at <= until) ||
    momentsIn(truth, 0, until).some(({ terms }) => terms.get(member) === term)
  );
}

/** Whether another member had won a later term, and long enough ago for the source to show it. */
function wasReplaced(claim: Claim, hearing: Hearing): boolean {
  const { truth, delayMs } = hearing;
  const wins = truth.events.filter(({ type }) => type === "won");
  const own = wins.findLast(
    ({ member, at }) => claim.members.includes(member) && at <= claim.from + delayMs,
  );
  if (own === undefined) return false;

  const begin = earliestTime(claim, own.at, hearing);
  return wins.some(
    (win) => win.term > own.term && win.at < begin - delayMs && !isBrief(win, truth, delayMs),
  );
}

/** The claim's time. If that is only a bound, the first time after `since` that it may stand for. */
function earliestTime(claim: Claim, since: number, { truth, watchedAt }: Hearing): number {
  if (!claim.mayBeginEarlier) return claim.from;
  const first = isSpell(claim)
    ? momentsIn(truth, since, claim.from).find(testOf(claim, watchedAt))?.at
    : Math.min(...trueTimes(claim, truth).filter((at) => at >= since));
  return Math.min(claim.from, first ?? Infinity);
}

/** Whether the member that a card blames for an election was the last to win before it. */
function wasLastLeader(
  { members: [member], replacedAt }: Happening,
  { truth, delayMs }: Hearing,
): boolean {
  if (replacedAt === undefined) return true;
  const wins = truth.events
    .filter(({ type, at }) => type === "won" && at <= replacedAt + 500)
    .slice(0, -1);
  const last = wins.findLast((win) => win.member === member || !isBrief(win, truth, delayMs));
  return (last?.member ?? member) === member;
}

/** A reign that is over within the source's delay need not show. */
export function isBrief({ member, at }: TrueEvent, truth: TruePast, delayMs: number): boolean {
  return momentsIn(truth, at + 100, at + delayMs).some(
    ({ claimants }) => !claimants.includes(member),
  );
}

/** The terms in which somebody stood, from the election's beginning up to the winner's. */
function trueRounds({ members, from, rounds }: Happening, { truth, delayMs }: Hearing): number {
  const win = truth.events.findLast(
    ({ type, member, at }) => type === "won" && member === members[0] && at <= from + 500,
  );
  if (win === undefined) return 0;

  const before = truth.events.findLast(
    ({ type, term, at }) => type === "won" && term < win.term && at <= rounds!.begin,
  );

  const stood = truth.events.filter(
    ({ type, at, term }) =>
      type === "stood" &&
      at >= rounds!.since - delayMs &&
      at <= win.at &&
      term > (before?.term ?? 0) &&
      term <= win.term,
  );

  return Math.max(1, new Set(stood.map(({ term }) => term)).size);
}

/** When this really happened to the member. */
export function trueTimes(
  { type, members: [member], lost, term }: Happening,
  { moments, events }: TruePast,
): readonly number[] {
  const timesOf = (wanted: TrueEvent["type"]): number[] =>
    events.filter((each) => each.type === wanted && each.member === member).map(({ at }) => at);

  const changes = (was: Test, is: Test = (moment) => !was(moment)): number[] =>
    moments
      .filter((moment, index) => index > 0 && was(moments[index - 1]!) && is(moment))
      .map(({ at }) => at);

  const votes: Test = ({ voters }) => voters.includes(member);
  if (type === "added") return [...timesOf(type), ...changes((moment) => !votes(moment))];
  if (type === "removed" || lost?.how === "left") return [...timesOf("removed"), ...changes(votes)];

  if (type === "won" && term !== undefined) {
    return events
      .filter((each) => each.type === type && each.member === member && each.term === term)
      .map(({ at }) => at);
  }

  if (type === "stood") return [...timesOf(type), ...timesOf("sounded out")];
  if (type !== "lost") return timesOf(type);

  const { how, transferredTo } = lost!;
  if (transferredTo !== undefined) return timesOf("handed over");

  if (how === "stepped down" || how === "was deposed") {
    return [
      ...timesOf("stepped down"),
      ...changes(({ lingering = [] }) => lingering.includes(member)),
    ];
  }

  if (how === "went inactive") {
    return [
      ...changes(({ running }) => running.includes(member)),
      ...changes(({ frozen }) => frozen.includes(member)),
    ];
  }

  const apart = changes((moment) => reachesMajority(moment, member));
  const isCutOff: Test = (moment) =>
    !reachesMajority({ ...moment, running: moment.voters }, member);
  if (how === "was cut off") return [...apart, ...changes((moment) => !isCutOff(moment))];

  // As for "lacks majority", voters that have left the leader's term are lost to it too.
  const commits: Test = (moment) => canCommit(moment, member);
  const lacksMajority: Test = (moment) => moment.claimants.includes(member) && !commits(moment);
  if (how === "lost contact with the majority") {
    return [...apart, ...changes(commits, lacksMajority)];
  }

  // The other ways only say that somebody no longer heard it.
  const unheard = moments[0]!.voters.flatMap((voter) =>
    changes((moment) => isLinked(moment, member, voter)),
  );
  return [...apart, ...unheard, ...changes(({ claimants }) => claimants.includes(member))];
}
