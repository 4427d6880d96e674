/** Finds the questions of every replay of a simulated lecture, and holds each against its truth. */
import { sessionElections } from "#workbench/app/slow-motion/index.ts";
import { returnReplayOf, writeReplayOf } from "#workbench/app/slow-motion/writes.ts";
import { replicatedLogOf } from "#workbench/app/store/replicated-log.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { Replay } from "#workbench/core/history/tell/election-replay/index.ts";
import { type Question, findQuestions } from "#workbench/core/history/tell/questions/index.ts";
import type { EntryId } from "#workbench/core/stream/replicated-log/index.ts";
import type { PlayedLecture } from "../faults/lectures/play.ts";
import { ViewedPage } from "../faults/lectures/surfaces.ts";
import { WARM_UP_MS } from "../faults/views/trace.ts";
import { BALLOT_LAWS, findGivenAway } from "../slides/ballot-laws.ts";
import { findFaults } from "../slides/judge.ts";
import { questionSlideOf, slidesOf } from "../slides/read-screen.ts";

export interface Asked {
  readonly question: Question;
  /** When the page received the step under the question, and the one that answers. */
  readonly askedAt: number;
  readonly answeredAt: number;
  /** What the ballot table shows of the answer while the question is asked. */
  readonly givenAway: readonly string[];
}

const LOOK_EVERY_MS = 1_000;
/** A message may be reported this long before it is handled, or after. */
const DELAY_MS = 1_000;

export function readQuestions({ viewers, writes }: PlayedLecture): readonly Asked[] {
  const { stream } = viewers[0]!;
  const viewed = new ViewedPage(stream);
  const { live } = viewed.page;
  const returns = new Map<number, Replay | undefined>();

  for (let ms = 0; ms <= stream.at(-1)!.at; ms += LOOK_EVERY_MS) {
    viewed.show(ms);
    for (const { at } of replicatedLogOf(live).returnsUntil(instant(ms))) {
      if (!returns.has(at)) returns.set(at, returnReplayOf(live, at));
    }
  }

  const elections = sessionElections(live).map((each) => viewed.replayOf(each));
  const replays: readonly (Replay | undefined)[] = [
    ...elections,
    ...elections.map((each) => each && { ...each, steps: each.folded }),
    ...[...writes!.entries.values()].map(({ index, term }) => writeReplayOf(live, { index, term })),
    ...returns.values(),
  ];

  return replays
    .filter((replay) => replay !== undefined)
    .flatMap((replay) =>
      findQuestions(replay).map((question) => {
        const { at, write, parts } = replay.steps[question.answeredIn]!;
        const answeredAt = write?.until ?? parts?.at(-1)?.at ?? at;
        const askedAt = replay.steps[question.over]!.at;
        const slide = replay.type === "election" && questionSlideOf(viewed.page, replay, question);
        return { question, askedAt, answeredAt, givenAway: slide ? [...findGivenAway(slide)] : [] };
      }),
    );
}

/** Whether what the question states is true, and its answer is what really happened. */
export function isTrue({ truth, writes }: PlayedLecture, asked: Asked): boolean {
  const { question } = asked;
  const early = asked.askedAt - DELAY_MS;
  const late = asked.answeredAt + DELAY_MS;

  const holds = (member: string, entry: EntryId, at: number): boolean => {
    const { storedAt, removedAt } = writes!.of(entry) ?? {};
    const now = at + WARM_UP_MS;
    return (storedAt?.get(member) ?? Infinity) <= now && (removedAt?.get(member) ?? Infinity) > now;
  };
  const isCommitted = (entry: EntryId, at: number): boolean =>
    (writes!.of(entry)?.committedAt ?? Infinity) <= at + WARM_UP_MS;
  const termOf = (member: string, at: number): number =>
    truth.moments.findLast((moment) => moment.at <= at)?.terms.get(member) ?? 0;
  const leaderOf = (term: number): string | undefined => writes!.wins.get(term)?.winner;

  if (question.kind === "commit") {
    const { entry, leader, copies, answer } = question;
    const holders = [...truth.moments.at(-1)!.terms.keys()].filter((each) =>
      holds(each, entry, late),
    );
    const commits = leaderOf(entry.term) === leader && isCommitted(entry, late);
    return holders.length >= copies && (answer === "yes" ? commits : !isCommitted(entry, late));
  }

  if (question.kind === "conflict") {
    const { entry, rival } = question;
    const isRemoved = (writes!.of(entry)?.removedAt.size ?? 0) > 0;
    return (
      entry.index === rival.index &&
      isRemoved &&
      isCommitted(rival, late) &&
      writes!.of(entry)!.committedAt === Infinity
    );
  }

  if (question.kind === "check") {
    const { member, entry, answer } = question;
    return (
      writes!.of(entry) !== undefined &&
      (answer === "yes" ? holds(member, entry, late) : !holds(member, entry, early))
    );
  }

  if (question.kind === "old term") {
    const { member, leader, term } = question;
    return leaderOf(term) === leader && termOf(member, late) > term;
  }

  if (question.kind === "new vote") {
    const { voters, term, candidate, laterTerm } = question;
    const grants = truth.votes!.filter(({ isGranted, isPreVote }) => isGranted && !isPreVote);
    const hadVoted = (voter: string): boolean =>
      grants.some((each) => each.voter === voter && each.term === term) ||
      truth.events.some(
        (each) => each.type === "stood" && each.member === voter && each.term === term,
      );
    const votesAgain = (voter: string): boolean =>
      grants.some(
        (each) => each.voter === voter && each.candidate === candidate && each.term === laterTerm,
      );
    return laterTerm > term && voters.every((voter) => hadVoted(voter) && votesAgain(voter));
  }

  const { leader, member, term } = question;
  const stepsDown = truth.events.some(
    (each) =>
      each.type === "stepped down" &&
      each.member === leader &&
      each.term === term &&
      each.at <= late,
  );
  return stepsDown && termOf(member, late) >= term;
}

/** Returns the breaches of the ballot table's laws in each replay of an election, folded and unfolded. */
export function judgeTables({ viewers }: PlayedLecture): readonly (readonly string[])[] {
  const { stream } = viewers[0]!;
  const viewed = new ViewedPage(stream);
  for (let ms = 0; ms <= stream.at(-1)!.at; ms += LOOK_EVERY_MS) viewed.show(ms);

  return sessionElections(viewed.page.live)
    .flatMap((election) => viewed.replayOf(election) ?? [])
    .flatMap((replay) => [replay, { ...replay, steps: replay.folded }])
    .map((replay) => slidesOf(viewed.page, replay))
    .filter((slides) => slides.some(({ ballots }) => ballots !== undefined))
    .map((slides) =>
      findFaults(slides)
        .filter(({ law }) => law in BALLOT_LAWS)
        .map(({ law, text, sentence }) => `${law}: ${text}, at “${sentence}”`),
    );
}
