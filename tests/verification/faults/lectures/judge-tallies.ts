/** Holds the live tallies, and the reasons for failed rounds, against the votes that were really cast. */
import type { AppState } from "#workbench/app/store/index.ts";
import { failureInView, votesInView } from "#workbench/app/store/votes-in-view.ts";
import type { RoundFailure } from "#workbench/core/history/tell/election-replay/index.ts";
import type { VoteTally } from "#viewer/core/picture/overlays/index.ts";
import type { PlayedLecture } from "./play.ts";
import type { TrueEvent, TruePast } from "./true-past.ts";

/** For this long, a win counts as one that has just happened. */
const WINNER_MS = 8_000;

interface Reading {
  readonly tally: VoteTally;
  readonly isPreVote: boolean;
  readonly now: number;
}

export class TallyJudge {
  /** The different tallies that were read. */
  readonly seen = new Set<string>();
  readonly faults = new Set<string>();

  read(state: AppState, now: number, { truth, delayMs }: PlayedLecture): void {
    if (truth.votes === undefined) return;
    for (const tally of votesInView(state).tallies) {
      this.seen.add(JSON.stringify(tally));
      const reading = { tally, isPreVote: tally.isPreVote === true, now };
      for (const fault of faultsOfTally(reading, truth, delayMs)) {
        this.faults.add(`${tally.candidate} in term ${tally.term}, ${tally.text}: ${fault}`);
      }
    }

    if (votesInView(state).tallies.length === 0) return;
    const failure = failureInView(state, { since: -Infinity, wonTerm: 0, apart: [] });
    if (failure && !hasHappened(failure, truth, now)) {
      this.faults.add(`no round failed like this: ${JSON.stringify(failure)}`);
    }
  }
}

/** Each mark must have been cast, and lately. A tally that claims to be whole must not lack a vote, or a voter. */
export function* faultsOfTally(
  { tally, isPreVote, now }: Reading,
  { votes = [], moments, events }: TruePast,
  delayMs: number,
): Generator<string> {
  const { candidate, term, ballots, granted, fraction } = tally;
  const cast = votes.filter(
    (each) =>
      each.candidate === candidate &&
      each.term === (term ?? each.term) &&
      each.isPreVote === isPreVote &&
      Math.floor(each.at) <= now,
  );
  for (const { voter, vote } of ballots) {
    if (vote === undefined || voter === candidate) continue;
    if (!cast.some((each) => each.voter === voter && each.isGranted === (vote === "granted"))) {
      yield `${voter} never ${vote}`;
    }
  }

  const hasStood = events.some(
    (each) =>
      each.type === "stood" && each.member === candidate && each.term === (term ?? each.term),
  );
  if (!isPreVote && !hasStood) yield "it never stood";
  if (!isPreVote) yield* faultsOfAge({ tally, isPreVote, now }, events, delayMs);

  // Without a total, it claims only the marks that it shows.
  if (fraction === undefined) return;
  const counted = cast.filter(({ isCounted, at }) => isCounted && at < now - delayMs);
  if (granted < 1 + new Set(counted.map(({ voter }) => voter)).size) yield "a vote is missing";

  // A winner's ring shows its election, whoever has joined or left since.
  const won = events.find(
    (each) => each.type === "won" && each.member === candidate && each.term === term,
  );
  const countedAt = Math.min(now, won?.at ?? now);
  const recent = moments.filter(({ at }) => Math.abs(at - countedAt) <= delayMs);
  if (recent.every(({ voterCounts }) => voterCounts?.get(candidate) !== ballots.length)) {
    yield "the number of voters is wrong";
  }
}

/** A ring belongs to the candidate's present attempt, or to the win that has just happened. */
function* faultsOfAge(
  { tally: { candidate, term }, now }: Reading,
  events: TruePast["events"],
  delayMs: number,
): Generator<string> {
  const isOwn = (each: TrueEvent): boolean =>
    each.member === candidate && each.term === (term ?? each.term) && each.at <= now;
  const stood = events.findLast((each) => each.type === "stood" && isOwn(each));
  if (stood === undefined) return;

  const known = events.filter(({ at }) => at >= stood.at && at < now - delayMs);
  const isOver = ({ type, member, term: later }: TrueEvent): boolean =>
    later > stood.term && (type === "won" || (type === "entered term" && member === candidate));
  const won = known.find((each) => each.type === "won" && isOwn(each));
  if (won !== undefined && won.at < now - delayMs - WINNER_MS) {
    yield "its win is old";
  } else if (known.some(isOver)) {
    yield "a later term has overtaken it";
  }
}

/**
 * Whether the candidate had a round in which each of these voters did what the reason says. A voter
 * that has chosen a rival splits the vote even if the candidate's request never reached it.
 */
export function hasHappened(
  { hindrance, candidate, voters, term: toldTerm }: RoundFailure,
  { votes = [], events }: TruePast,
  now: number,
): boolean {
  // The truth has no record of a pre-vote that nobody answered.
  if (hindrance === "silent" || hindrance === "ignored") return true;
  const cast = votes.filter(({ at }) => Math.floor(at) <= now);
  const refusals = cast.filter((each) => each.candidate === candidate && !each.isGranted);
  const hasRefused = (voter: string, term: number): boolean =>
    refusals.some((each) => each.voter === voter && each.term === term);
  if (hindrance !== "split") {
    return refusals.some(({ term }) => voters.every((voter) => hasRefused(voter, term)));
  }

  const past = events.filter(({ at }) => Math.floor(at) <= now);
  const stands = past.filter(({ type }) => type === "stood");
  const hasChosenRival = (voter: string, term: number): boolean =>
    stands.some((each) => each.member === voter && each.term === term) ||
    cast
      .filter((each) => each.isGranted && !each.isPreVote && each.candidate !== candidate)
      .some((each) => each.voter === voter && each.term === term);

  return stands
    .filter(({ member, term }) => member === candidate && term === (toldTerm ?? term))
    .filter(({ term }) => !past.some((each) => each.type === "won" && each.term === term))
    .some(({ term }) => voters.every((voter) => hasChosenRival(voter, term)));
}
