/** The questions that claims about a round put to the truth, at one drawn moment. */
import { type TrueMoment, canCommit, isLinked } from "../faults/lectures/true-past.ts";
import {
  type Fact,
  type Refusal,
  type Round,
  type Telling,
  type Trial,
  type Vote,
  candidaciesIn,
  momentsIn,
  spanOf,
} from "./truth.ts";

/** The better first. A claim is `unjudged` if a recording's truth allows it, but doesn't prove it. */
export const MARKS = ["right", "unknown", "unjudged", "false"] as const;
export type Mark = (typeof MARKS)[number];

export interface Hearing {
  readonly trial: Trial;
  /** The drawn moment. Nothing that happens later may be told. */
  readonly now: number;
  /** What happened before this has had the time to be shown. */
  readonly settledAt: number;
  /** Whether the picture has yet to draw this vote's message, or this winner's crown. */
  isVoteAhead(voter: string, candidate: string, round: Round): boolean;
  isWinAhead(winner: string, round: Round): boolean;
}

/** A kind of claim: its words, and how to judge their named groups. */
export type Claims<About> = Readonly<
  Record<string, readonly [RegExp, (parts: Parts, about: About) => Mark]>
>;
export type Parts = { readonly [Name in Who | What]?: string };
type Who = "who" | "whom" | "by" | "voters";
type What =
  | "term"
  | "first"
  | "last"
  | "count"
  | "needed"
  | "times"
  | "minutes"
  | "seconds"
  | Wording;
type Wording = "how" | "when" | "word" | "did" | "seen" | "had" | "waits";

export const worstOf = (...marks: readonly Mark[]): Mark =>
  MARKS.findLast((mark) => marks.includes(mark)) ?? "right";
export const bestOf = (marks: readonly Mark[]): Mark =>
  MARKS.find((mark) => marks.includes(mark)) ?? "false";
export const holds = (isTrue: boolean): Mark => (isTrue ? "right" : "false");

/** A round goes on for this long after its last candidacy. */
export const ROUND_MS = 1_000;

/** Whether one of the facts has happened by now. */
export function happened(facts: readonly Fact[], { now }: Hearing): Mark {
  return bestOf(
    facts.filter(({ at }) => at <= now).map((fact) => (fact.isGuess ? "unjudged" : "right")),
  );
}

export function votesOf({ votes }: Round, voter: string, candidate?: string): readonly Vote[] {
  return votes.filter(
    (vote) => vote.voter === voter && (candidate ?? vote.candidate) === vote.candidate,
  );
}

/** Both its votes and its refusals. */
export function answersOf({ votes, refusals }: Round, voter: string): readonly Vote[] {
  return [...votes, ...refusals].filter((each) => each.voter === voter && each.candidate !== voter);
}

/** The refusals of voters whose log was the newer. No recording's truth has the logs. */
export function forNewerLog(refusals: readonly Refusal[]): readonly Refusal[] {
  return refusals
    .filter(({ hasNewerLog }) => hasNewerLog !== false)
    .map((each) => (each.hasNewerLog ? each : { ...each, isGuess: true }));
}

/** `voters` names them, or says how many they are. */
export function forVoters(
  voters: string,
  { trial }: Hearing,
  judge: (voter: string) => Mark,
): Mark {
  const count = /^(\d+) voters$/.exec(voters)?.[1];
  if (count === undefined) return worstOf(...voters.split(/, | and /).map(judge));
  return forSome(Number(count), [...trial.moments.at(-1)!.terms.keys()].map(judge));
}

/** Whether so many of the marks hold. */
export function forSome(count: number, marks: readonly Mark[]): Mark {
  return marks.toSorted((a, b) => MARKS.indexOf(a) - MARKS.indexOf(b))[count - 1] ?? "false";
}

/** Whether the named `voters`, or else anybody, refused `who`, or else anybody. */
export function refused(
  refusals: readonly Refusal[],
  { who, voters }: Parts,
  hearing: Hearing,
): Mark {
  const all = refusals.filter(({ candidate }) => candidate === (who ?? candidate));
  if (voters === undefined) return happened(all, hearing);
  return forVoters(voters, hearing, (name) =>
    happened(
      all.filter(({ voter }) => voter === name),
      hearing,
    ),
  );
}

/** Whether two members have stood in the round. */
export function hadRivals(round: Round, hearing: Hearing): Mark {
  return forSome(
    2,
    candidaciesIn(round).map((each) => happened([each], hearing)),
  );
}

export function voted(voter: string, candidate: string, round: Round, hearing: Hearing): Mark {
  if (hearing.isVoteAhead(voter, candidate, round)) return "false";
  return happened(votesOf(round, voter, candidate), hearing);
}

export function won(member: string, round: Round, hearing: Hearing): Mark {
  const { win } = round;
  return holds(
    win?.member === member && win.at <= hearing.now && !hearing.isWinAhead(member, round),
  );
}

/** Whether it has won that round, and has given its role as leader of it until lately. */
export function leads(member: string, round: Round, hearing: Hearing): Mark {
  const { trial, settledAt, now } = hearing;
  const lingers = ({ lingering }: TrueMoment): boolean => lingering?.includes(member) === true;
  const claims =
    (round.win?.until ?? -Infinity) >= settledAt || momentsIn(trial, settledAt, now).some(lingers);
  return worstOf(won(member, round, hearing), holds(claims));
}

/** How many of the groups have a fact by now: surely, possibly, and surely for long enough. */
export function countIn(groups: readonly (readonly Vote[])[], hearing: Hearing) {
  const marks = groups.map((facts) => happened(facts, hearing));
  const isSettled = ({ at, isGuess, isCounted = true }: Vote): boolean =>
    !isGuess && isCounted && at <= hearing.settledAt;
  return {
    sure: marks.filter((mark) => mark === "right").length,
    possible: marks.filter((mark) => mark !== "false").length,
    settled: groups.filter((facts) => facts.some(isSettled)).length,
  };
}

type Count = ReturnType<typeof countIn>;

export function tallyOf(candidate: string, { votes }: Round, hearing: Hearing): Count {
  const own = votes.filter((vote) => vote.candidate === candidate);
  return countIn([...Map.groupBy(own, ({ voter }) => voter).values()], hearing);
}

/** For a number of things that were seen. If it has missed some, it is true, but counts as unknown. */
export function isAtLeast(told: number, { sure, possible, settled }: Count): Mark {
  if (told > sure) return told > possible ? "false" : "unjudged";
  return told < settled ? "unknown" : "right";
}

export function isExactly(told: number, count: Count): Mark {
  return told < count.settled ? "false" : isAtLeast(told, count);
}

export function momentsOf(round: Round, hearing: Hearing, earlierMs = 0): readonly TrueMoment[] {
  const [from, until] = spanOf(round, hearing.now);
  return momentsIn(hearing.trial, from - earlierMs, until + ROUND_MS);
}

/** A candidate counts the voters by its own log. */
export function isMajority(needed: number, round: Round, hearing: Hearing): Mark {
  const candidates = candidaciesIn(round).map(({ voter }) => voter);
  const sizes = momentsOf(round, hearing).flatMap(({ voters, voterCounts }) => [
    voters.length,
    ...candidates.flatMap((each) => voterCounts?.get(each) ?? []),
  ]);
  return holds(sizes.some((size) => Math.floor(size / 2) + 1 === needed));
}

export type Absence = "down" | "frozen" | "cut off" | "silent";

/** `others` are those from whom it may be cut off. */
export function isAbsent(
  how: Absence,
  member: string,
  others: readonly string[],
  moment: TrueMoment,
  { isDownVague }: Trial,
): boolean {
  const isFrozen = moment.frozen.includes(member);
  const isDown = !isFrozen && !moment.running.includes(member);
  const isCut = others.some((other) => !isLinked(moment, member, other));
  const isAway = isDown || isFrozen || isCut;
  return {
    down: isDownVague ? isAway : isDown,
    frozen: isFrozen,
    "cut off": isCut,
    silent: isAway,
  }[how];
}

/** A source may take its time to show that a member is back. */
export function wasAbsent(how: Absence, member: string, round: Round, hearing: Hearing): Mark {
  const { trial } = hearing;
  const took = happened([...answersOf(round, member), ...votesOf(round, member)], hearing);
  if (how === "silent" && took === "false") return "right";

  const candidates = candidaciesIn(round).map(({ voter }) => voter);
  const moments = momentsOf(round, hearing, trial.delayMs);
  if (moments.some((moment) => isAbsent(how, member, candidates, moment, trial))) return "right";
  return how === "silent" && took === "unjudged" ? took : "false";
}

/** Whether such a message was the first to tell the round's winner of a newer term. */
export function wasTold(round: Round, told: Partial<Telling>, hearing: Hearing): Mark {
  const fits = (telling: Telling): boolean =>
    Object.entries(told).every(([key, value]) => telling[key as keyof Telling] === value);
  return happened(round.tellings.filter(fits), hearing);
}

/** Whether the winner's lead ended after that long. It ends where it can't commit any more. */
export function ledFor(seconds: number, { win }: Round, { trial }: Hearing): Mark {
  if (win === undefined) return "false";
  const from = win.at + seconds * 1_000 - trial.delayMs;
  const moments = momentsIn(trial, from, from + 2 * trial.delayMs + 1_000);
  const hasEnded = (moment: TrueMoment): boolean =>
    moment.at >= win.until || (moment.at > win.at && !canCommit(moment, win.member));
  return holds(from <= win.until && moments.some(hasEnded));
}
