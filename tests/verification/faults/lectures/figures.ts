/** The limits and aims of a run of lectures. Faults that overlap can leave too little evidence. */
import { sumOf } from "#viewer/core/base/index.ts";
import { type Figure, NONE, atLeast, atMost } from "../../limits.ts";
import type { SourceName } from "./lecture.ts";
import type { LectureScore, Mistake } from "./score.ts";

export interface JudgedLecture extends LectureScore {
  readonly source: SourceName | "real";
  readonly isApart: boolean;
}

type Share = Pick<Figure, "part" | "whole">;

export function figuresOf(lectures: readonly JudgedLecture[]): readonly Figure[] {
  const plain = lectures.filter(({ source }) => source === "plain");
  const all = lectures.filter(({ source }) => source !== "plain");
  const apart = all.filter(({ isApart }) => isApart);
  const overlapping = all.filter(({ isApart }) => !isApart);
  const demo = overlapping.filter(({ source }) => source === "demo");
  const others = overlapping.filter(({ source }) => source !== "demo");
  const simulated = all.filter(({ source }) => source !== "real");

  return [
    {
      what: "overlapping: final cards with a wrong claim",
      ...wrongCards(overlapping),
      limit: atMost(2.5),
      aim: atMost(0.3),
    },
    {
      what: "overlapping, the demo: final cards with a wrong claim",
      ...wrongCards(demo),
      limit: atMost(1),
    },
    {
      what: "overlapping, the demo: without a mistake",
      part: flawless(demo),
      whole: demo.length,
      limit: atLeast(75),
      aim: atLeast(97),
    },
    {
      what: "overlapping, other sources: without a mistake",
      part: flawless(others),
      whole: others.length,
      limit: atLeast(55),
      aim: atLeast(80),
    },
    {
      what: "faults 10 s apart: the first viewer's mistakes",
      part: apart.flatMap(({ mistakes }) => mistakes).filter(({ viewer }) => viewer === "first")
        .length,
      whole: apart.length,
      aim: NONE,
    },
    {
      what: "all: lectures with wrong winners or terms",
      ...withMistake(all, "winners"),
      limit: atMost(3, 230),
      aim: NONE,
    },
    {
      what: "all: splits over 7 s that are told",
      part: sumOf(all.map(({ splits }) => splits.told)),
      whole: sumOf(all.map(({ splits }) => splits.watched)),
      limit: atLeast(90),
      aim: atLeast(94),
    },
    {
      what: "all: readings of an inferred split with wrong sides",
      part: sumOf(all.map(({ inferredSplits }) => inferredSplits?.wrong ?? 0)),
      whole: sumOf(all.map(({ inferredSplits }) => inferredSplits?.drawn ?? 0)),
      aim: NONE,
    },
    {
      what: "all: faults that are told",
      part: sumOf(all.map(({ coverage }) => coverage.told)),
      whole: sumOf(all.map(({ coverage }) => coverage.staged)),
      limit: atLeast(91),
    },
    {
      what: "all: lectures with wrong or missing requests or values",
      ...withMistake(simulated, "clients"),
      limit: NONE,
      aim: NONE,
    },
    cardsPerFault(all),
    {
      what: "without terms: lectures with a wrong length or cause",
      ...withMistake(plain, "losses"),
      limit: atMost(10),
      aim: NONE,
    },
  ];
}

export function cardsPerFault(scores: readonly LectureScore[]): Figure {
  return {
    what: "all: cards for each fault",
    part: sumOf(scores.map(({ cards }) => cards)),
    whole: sumOf(scores.map(({ faults }) => faults)),
    limit: atMost(120),
    aim: atMost(120),
  };
}

export function flawless(scores: readonly LectureScore[]): number {
  return scores.filter(({ mistakes }) => mistakes.length === 0).length;
}

function wrongCards(scores: readonly LectureScore[]): Share {
  return {
    part: sumOf(scores.map(({ finalCards }) => finalCards.wrong)),
    whole: sumOf(scores.map(({ finalCards }) => finalCards.shown)),
  };
}

function withMistake(scores: readonly LectureScore[], kind: Mistake["kind"]): Share {
  const flawed = scores.filter(({ mistakes }) => mistakes.some((each) => each.kind === kind));
  return { part: flawed.length, whole: scores.length };
}
