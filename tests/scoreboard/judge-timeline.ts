/** Judges the answer to a cut of real logs by who really led, and who was away. */
import {
  EARLY_MS,
  LAG_MS,
  type TimedLine,
  type Truth,
  questionsOf,
  timeOf,
} from "../support/server/true-outages.ts";
import { type Said, type SaidProblem, isEffect, isExact, lasts } from "./answers.ts";
import { FAILED, VOTERS, numbersIn } from "./judge-counts.ts";
import type { Claim, Mark } from "./marks.ts";

/** Members notice the same event this far apart. */
export const APART_MS = 6_000;
/** A cluster may be called degraded for so long after a fault. */
const SHAKEN_MS = 60_000;
const CANDIDACY = /candidate|starting (?:a )?(?:new )?election|pre_vote/i;
const STOPS = ["killed", "shut down", "sealed", "not started", "frozen"];
const ANY = [...STOPS, "cut off"];

/** The ways of being away that make a kind of problem, or the cause of an election, true. */
const TRUE_IF: Readonly<Record<string, readonly string[]>> = {
  unreachable: ANY,
  behind: [...ANY, "without a vote"],
  sealed: ["sealed", "shut down", "killed", "not started"],
  "not-joined": ["not started", "without a vote"],
  "not-a-member": ["without a vote"],
  "slow-network": ANY,
  overloaded: ["frozen"],
  stopped: STOPS,
  shutdown: ["shut down", "sealed"],
  paused: ["frozen"],
  "lost-contact": ANY,
  "slow-disk": [],
  "clock-jump": [],
};

export interface Cut {
  readonly truth: Truth;
  /** The member behind each id and address that a log gives as its writer's. */
  readonly aliases: ReadonlyMap<string, string>;
  readonly lines: readonly TimedLine[];
}

export function* judgeTimeline(cut: Cut, said: Said): Generator<Mark> {
  const scene = sceneOf(cut, said);
  for (const judge of [
    ofState,
    ofLeaders,
    ofCause,
    ofCulprits,
    ofBeginnings,
    ofWins,
    ofCounts,
    ofDetails,
  ]) {
    yield* judge(scene, said);
  }
}

/** What only the laws ask: whether two members became one, or an outage ends while it lasts. */
export function* judgeEndsAndMembers(cut: Cut, said: Said): Generator<Mark> {
  const { problems, lag, count, mayLead, mayBe, missedAt } = sceneOf(cut, said);
  for (const { name, files } of said.members) {
    if (files.length > 1) yield ["counts", "false", `${name} wrote ${files.join(" and ")}`];
  }

  for (const { kind, members, until, sentence } of problems) {
    if (until === undefined || /or later|at least/.test(sentence)) continue;
    const isBack = (name: string, then: number): boolean =>
      missedAt(then).every((away) => away.name !== name);
    const isOver = (then: number): boolean =>
      kind === "no-majority"
        ? count(mayLead, then) > 0
        : kind !== "unreachable" || members.flatMap(mayBe).some((name) => isBack(name, then));
    const at = Date.parse(until);
    if (!ever(at - lag, at + lag, isOver)) yield ["details", "false", `not over: ${sentence}`];
  }
}

function ever(from: number, until: number, holds: (then: number) => boolean): boolean {
  for (let then = until + EARLY_MS; then >= from; then -= 50) if (holds(then)) return true;
  return false;
}

type Scene = ReturnType<typeof sceneOf>;

function sceneOf({ truth, aliases, lines }: Cut, said: Said) {
  const end = lines.at(-1)!.at;
  const names = Object.keys(truth.members);
  const lag = truth.system.startsWith("pfsd") ? LAG_MS.pfsdUp : LAG_MS.up;

  const absences = Object.entries(truth.members).flatMap(([name, { away }]) =>
    away.map((span) => ({
      name,
      how: span.how,
      earliest: timeOf(span.signalled ?? span.from, -Infinity),
      latest: timeOf(span.fromLatest ?? span.from, -Infinity),
      missedUntil: timeOf(span.dropped ?? span.until, Infinity),
      until: timeOf(span.unsealed ?? span.untilLatest ?? span.until, Infinity),
    })),
  );

  /** A name that the truth doesn't know may be anybody's whose log is not under another name. */
  const mayBe = (name: string): readonly string[] => {
    const files = said.members.find((member) => member.name === name)?.files ?? [];
    const owns = (each: string) => files.includes(truth.members[each]!.file.replace(/\.gz$/, ""));
    const known = names.find(owns) ?? aliases.get(name) ?? names.find((each) => each === name);
    const unread = names.filter(
      (each) => !lines.some(({ file }) => file === truth.members[each]!.file),
    );
    return known === undefined ? (unread.length > 0 ? unread : names) : [known];
  };

  const during = (from: number, until: number) =>
    absences.filter((each) => each.earliest <= until + EARLY_MS && each.until >= from - lag);
  const knownFrom = Math.max(timeOf(truth.knownFrom, 0), timeOf(truth.awayKnownFrom, 0));

  return {
    ...questionsOf(truth),
    truth,
    lines,
    end,
    names,
    lag,
    knownFrom,
    mayBe,
    during,
    problems: said.problems.filter((each) => lasts(each) || timeOf(each.from, 0) >= knownFrom),
    /** The absences that a problem may be about. */
    behind: ({ from, until }: SaidProblem) =>
      during(until === undefined ? end : timeOf(from, 0), timeOf(until, end)),
    missedAt: (then: number) =>
      absences.filter(
        ({ how, latest, missedUntil }) =>
          how !== "not started" && ANY.includes(how) && latest < then && then < missedUntil,
      ),
    isAlso: (kind: string): boolean => truth.also?.includes(kind) === true,
  };
}

function claimToLead({ mayBe }: Scene, reign?: Said["leaders"][number]): Claim | undefined {
  if (reign === undefined) return undefined;
  const { name, term, from, until } = reign;
  return { members: mayBe(name), term, from: Date.parse(from), until: timeOf(until, Infinity) };
}

function claimOfAbsence({ mayBe }: Scene, problem: SaidProblem): Claim | undefined {
  const { members, from, until, sentence } = problem;
  if (members.length !== 1) return undefined;

  const peer = /unreachable from (\S+) (?:since|from)/.exec(sentence)?.[1];
  return {
    members: members.flatMap(mayBe),
    ways: waysOf(problem),
    peers: peer === undefined ? [] : mayBe(peer),
    from: timeOf(from, Infinity),
    until: timeOf(until, Infinity),
  };
}

function* ofState(scene: Scene, { status, leaders, allGroups }: Said): Generator<Mark> {
  const { end, lag, count, mayLead, mustLead, missedAt, during, truth } = scene;
  const isLed = (then: number): boolean => count(mayLead, then) > 0;
  const isShaken = truth.also !== undefined || during(end - SHAKEN_MS, end).length > 0;

  // The truth is of one group, and any fault may cost another its leader.
  const fails = (then: number): boolean =>
    !mustLead(then) || (allGroups !== undefined && missedAt(then).length > 0);

  const tests: Record<string, () => boolean> = {
    split: () => ever(end - lag, end, (then) => count(mayLead, then) > 1),
    "no-leader": () => ever(end - LAG_MS.leaderless, end, fails),
    "no-writes": () => ever(end - lag, end, fails),
    degraded: () => isShaken && ever(end - lag, end, isLed),
    healthy: () =>
      ever(end - lag, end, (then) => count(mayLead, then) === 1 && missedAt(then).length === 0),
  };

  const isTrue = tests[status.state]?.();
  const verdict = isTrue === undefined ? "unsaid" : isTrue ? "right" : "false";

  // After a fault, "degraded" can only be wrong about the leader.
  const reign = status.state === "degraded" && isShaken ? leaders.findLast(lasts) : undefined;
  yield ["state", verdict, `${status.state}: ${status.sentence}`, claimToLead(scene, reign)];
}

function* ofLeaders(scene: Scene, { status, leaders, allGroups }: Said): Generator<Mark> {
  const { truth, end, mayBe, mayLead, mustLead } = scene;
  const led = (name: string, at: number): boolean =>
    ever(at - LAG_MS.leads, at, (then) => mayBe(name).some((each) => mayLead(each, then)));
  const leading = allGroups ? leaders.filter(lasts).map(({ name }) => name) : status.leaders;
  for (const name of leading) {
    const reign = leaders.findLast((each) => each.name === name && lasts(each));
    yield [
      "leader",
      led(name, end) ? "right" : "false",
      `${name} leads`,
      claimToLead(scene, reign),
    ];
  }

  if (leading.length === 0) {
    yield ["leader", status.state === "no-leader" && !mustLead(end) ? "right" : "unsaid", "nobody"];
  }

  for (const reign of leaders) {
    const { name, term, from, until, alone } = reign;
    if (alone || Date.parse(from) < timeOf(truth.knownFrom, 0)) continue;

    const hasWon = truth.leaders.some(
      (real) => mayBe(name).includes(real.name) && (real.term ?? term) === (term ?? real.term),
    );
    const statement = `${name} led term ${term} from ${from} to ${until ?? "the end"}`;
    if (!hasWon || !led(name, Date.parse(from))) {
      yield ["leader", "false", statement];
    } else if (!led(name, timeOf(until, end))) {
      yield ["leader", "false", statement, claimToLead(scene, reign)];
    }
  }
}

/** The absences that make what a problem says true, whomever it blames. */
function groundsOf(scene: Scene, problem: SaidProblem) {
  const ways = waysOf(problem);
  return scene.behind(problem).filter(({ how }) => ways.includes(how));
}

function waysOf({ kind, sentence }: SaidProblem): readonly string[] {
  const stopped = /\bstopped (?:at|by|between)|(?:been|was|were) down/.test(sentence) && "stopped";
  const way = kind === "unreachable" && (sentence.includes("shut down") ? "shutdown" : stopped);
  return TRUE_IF[way || kind] ?? [];
}

function* ofCause(scene: Scene): Generator<Mark> {
  const causes = scene.problems.filter((each) => !isEffect(each));
  const first = causes.find(lasts);

  // It is true that the answers of a member that is away are late, but it is not the cause.
  const isFound = first !== undefined && first.kind !== "slow-network";
  if (scene.missedAt(scene.end).length > 0) {
    yield ["cause", isFound ? "right" : "unsaid", "the first cause"];
  }

  for (const each of causes) {
    if (!scene.isAlso(each.kind) && groundsOf(scene, each).length === 0) {
      yield [
        each === first ? "cause" : "details",
        "false",
        `${each.kind}: ${each.sentence}`,
        claimOfAbsence(scene, each),
      ];
    }
  }
}

function* ofCulprits(scene: Scene, said: Said): Generator<Mark> {
  const { problems, mayBe, missedAt, end } = scene;
  const blamed = new Set(problems.filter(lasts).flatMap(({ members }) => members.flatMap(mayBe)));
  if (missedAt(end).length > 0) {
    const isNamed = missedAt(end).some(({ name }) => blamed.has(name));
    yield ["culprit", isNamed ? "right" : "unsaid", "who is away"];
  }

  for (const problem of problems) {
    const { kind, members, sentence } = problem;
    const grounds = groundsOf(scene, problem);
    if (grounds.length === 0 || scene.isAlso(kind)) continue;
    const wasAway = (name: string) => grounds.some((each) => mayBe(name).includes(each.name));
    // That a link fails is true whichever of its ends is at fault.
    const isLink = said.members.some(({ name }) => sentence.includes(name) && wasAway(name));
    if (!isLink && !members.every(wasAway)) {
      yield ["culprit", "false", `${kind}: ${sentence}`, claimOfAbsence(scene, problem)];
    }
  }
}

function* ofBeginnings(scene: Scene, { status, allGroups }: Said): Generator<Mark> {
  const { problems, mayBe, mayLead, mustLead, count, knownFrom } = scene;
  const marks: Mark[] = [];

  const add = (sentence: string, isEarly: boolean, isLate: boolean, claim?: Claim): void => {
    const isFalse = isEarly ? !/or later|between \d/.test(sentence) : isLate && isExact(sentence);
    if (isFalse) {
      marks.push([
        "beginning",
        "false",
        `too ${isEarly ? "early" : "late"}: ${sentence}`,
        isEarly ? claim : undefined,
      ]);
    } else if (isExact(sentence)) {
      marks.push(["beginning", "right", sentence]);
    }
  };

  const wasLed = (at: number): boolean =>
    !ever(at - APART_MS, at + APART_MS, (then) => !mustLead(then));
  const since = timeOf(status.since, -1);
  if (status.state === "no-leader" && since >= knownFrom && !allGroups) {
    const isFirst = since < timeOf(scene.truth.leaders[0]?.from, 0);
    const isTimely = ever(since - APART_MS, since, (then) => count(mayLead, then) > 0);
    add(status.sentence, wasLed(since), !isFirst && !isTimely);
  }

  for (const problem of problems) {
    const { kind, members, sentence } = problem;
    const from = timeOf(problem.from, -1);
    if (from < knownFrom) continue;

    if (/^There was (?:probably )?no majority/.test(sentence) && !allGroups && wasLed(from)) {
      add(sentence, true, false);
    }

    const isOwn = ({ name }: { name: string }) => members.flatMap(mayBe).includes(name);
    if (kind !== "unreachable" || !groundsOf(scene, problem).some(isOwn)) continue;

    const begun = scene.during(from, from + APART_MS).filter(isOwn);
    // A member that was never started is missed from whenever the others start.
    const isLate = begun.every(
      ({ how, latest }) => how !== "not started" && from > latest + APART_MS,
    );
    add(sentence, begun.length === 0, isLate, claimOfAbsence(scene, problem));
  }

  yield* marks;
  if (marks.length === 0 && scene.missedAt(scene.end).length > 0) {
    yield ["beginning", "unsaid", "when it began"];
  }
}

/** An election that is dated long after its win must say so, and can have no cause. */
function* ofWins({ truth, mayBe, knownFrom }: Scene, { elections }: Said): Generator<Mark> {
  for (const { at: time, term, winner, firstSeen, cause } of elections) {
    const at = Date.parse(time);
    if (winner === undefined || at < knownFrom) continue;
    const wins = truth.leaders.filter(
      (real) => mayBe(winner).includes(real.name) && (real.term ?? term) === (term ?? real.term),
    );
    const isLate = wins.length > 0 && wins.every(({ from }) => timeOf(from, at) < at - APART_MS);
    if (isLate && !firstSeen) yield ["beginning", "false", `too late: ${winner} won at ${time}`];
    if (isLate && cause) yield ["details", "false", `unseen election: ${time} ${cause}`];
  }
}

function* ofCounts(scene: Scene, { allGroups }: Said): Generator<Mark> {
  const { truth, names, lines, problems, end, mustLead } = scene;
  const told = problems.map(({ sentence }) => sentence).join(" ");
  const voters = numbersIn(told, VOTERS);
  const failed = numbersIn(told, FAILED);
  if (voters.length + failed.length === 0 && !mustLead(end)) yield ["counts", "unsaid", "voters"];

  for (const count of allGroups ? [] : voters) {
    const isTrue = (truth.voters ?? [names.length]).includes(count);
    yield ["counts", isTrue ? "right" : "false", `${count} voters`];
  }

  for (const count of failed) {
    const most = lines.filter(({ text }) => CANDIDACY.test(text)).length;
    yield ["counts", count <= most ? "right" : "false", `${count} of ${most} elections failed`];
  }
}

function* ofDetails(scene: Scene, { members, elections }: Said): Generator<Mark> {
  // The members of a timeline have one clock.
  for (const { name, clockOffsetMs = 0 } of members) {
    if (Math.abs(clockOffsetMs) > EARLY_MS) {
      yield ["details", "false", `clock: that of ${name} is off by ${clockOffsetMs} ms`];
    }
  }

  for (const { at: time, cause = "", culprit, reason } of elections) {
    const at = Date.parse(time);
    const ways = TRUE_IF[cause];
    if (ways === undefined || culprit === undefined || at < scene.knownFrom) continue;

    const isTrue =
      scene.isAlso(cause) ||
      scene
        .during(at, at)
        .some(({ name, how }) => ways.includes(how) && scene.mayBe(culprit).includes(name));

    yield [
      "details",
      isTrue ? "right" : "false",
      `election: ${time} ${cause}:${culprit}: ${reason}`,
    ];
  }
}
