/** Holds a run of lectures against its aims. Faults that overlap can leave too little evidence. */
import { sumOf } from "../../../../src/core/base/index.ts";
import type { SourceName } from "./lecture.ts";
import type { LectureScore, Mistake } from "./score.ts";

export interface JudgedLecture extends LectureScore {
  readonly source: SourceName | "real";
  readonly isApart: boolean;
}

interface Aim {
  readonly what: string;
  /** Undefined if the run has nothing to measure it by. */
  readonly figure: string | undefined;
  readonly aim: string;
  readonly isMissed: boolean;
}

const CARDS_PER_FAULT = 1.2;

export function aimsOf(all: readonly JudgedLecture[]): readonly Aim[] {
  const apart = all.filter(({ isApart }) => isApart);
  const demo = all.filter(({ isApart, source }) => !isApart && source === "demo");
  const others = all.filter(({ isApart, source }) => !isApart && source !== "demo");
  const simulated = all.filter(({ source }) => source !== "real");
  const watched = sumOf(all.map(({ splits }) => splits.watched));
  const told = sumOf(all.map(({ splits }) => splits.told));
  return [
    none(
      "faults 10 s apart: the first viewer's mistakes",
      apart,
      ({ viewer }) => viewer === "first",
    ),
    none("all: wrong winners or terms", all, ({ kind }) => kind === "winners"),
    share("all: splits over 7 s that are told", told, watched, 94),
    share("overlapping, the demo: without a mistake", flawless(demo), demo.length, 97),
    share("overlapping, other sources: without a mistake", flawless(others), others.length, 80),
    none("all: wrong or missing requests and values", simulated, ({ kind }) => kind === "clients"),
    cardsAim(all),
  ];
}

export function cardsAim(scores: readonly LectureScore[]): Aim {
  const ratio = sumOf(scores.map(({ cards }) => cards)) / sumOf(scores.map(({ faults }) => faults));
  return {
    what: "all: cards for each fault",
    figure: ratio.toFixed(2),
    aim: `at most ${CARDS_PER_FAULT}`,
    isMissed: ratio > CARDS_PER_FAULT,
  };
}

export function aimText({ what, figure = "not measured", aim, isMissed }: Aim): string {
  return `${what.padEnd(48)}${figure.padEnd(24)}aim: ${aim}${isMissed ? ", MISSED" : ""}`;
}

export function flawless(scores: readonly LectureScore[]): number {
  return scores.filter(({ mistakes }) => mistakes.length === 0).length;
}

function none(
  what: string,
  scores: readonly LectureScore[],
  counts: (mistake: Mistake) => boolean,
): Aim {
  const found = scores.flatMap(({ mistakes }) => mistakes).filter(counts).length;
  const figure = scores.length === 0 ? undefined : `${found}`;
  return { what, figure, aim: "0", isMissed: found > 0 };
}

function share(what: string, part: number, whole: number, percent: number): Aim {
  const figure =
    whole === 0 ? undefined : `${((100 * part) / whole).toFixed(1)} % (${part} of ${whole})`;
  return { what, figure, aim: `at least ${percent} %`, isMissed: 100 * part < percent * whole };
}
