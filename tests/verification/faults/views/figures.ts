/** The limits, aims and committed score of the check of daemons' own views. */
import { sumOf } from "#viewer/core/base/index.ts";
import { type Figure, NONE, atMost } from "../../limits.ts";
import type { Total } from "../score-file.ts";
import { VIEW_LAWS } from "./laws.ts";
import { type Mark, OMISSIONS, WRONG_MARKS } from "./marks.ts";
import type { LOSS_MARKS } from "./plain-losses.ts";

export type Counted = Mark | (typeof VIEW_LAWS)[number] | (typeof LOSS_MARKS)[number];

/** How often one run got each mark, and broke each law. */
export type MarkCounts = Partial<Record<Counted, number>>;

const WRONG_LOSSES = ["wrongLength", "wrongCause", "toldTwice", "inventedPast"] as const;
const WRONG = [...WRONG_MARKS, ...VIEW_LAWS, ...WRONG_LOSSES] as const;

export const COMMITTED_SCORE = {
  file: new URL("score.json", import.meta.url),
  // Without `caught`, an answer could improve by saying nothing.
  totals: [...WRONG, ...OMISSIONS, "caught" as const].map((name): Total<MarkCounts> => ({
    name,
    isMoreBetter: name === "caught",
    of: (runs) => countIn(runs, [name]),
  })),
};

/** The counts that the committed score compares. */
export function scoreOf(run: MarkCounts): MarkCounts {
  const names = new Set(COMMITTED_SCORE.totals.map(({ name }) => name));
  return Object.fromEntries(Object.entries(run).filter(([name]) => names.has(name)));
}

export function figuresOf(runs: readonly MarkCounts[]): readonly Figure[] {
  return [
    {
      what: "wrong marks, in the seconds that are judged",
      part: countIn(runs, WRONG_MARKS),
      whole: countIn(runs, ["sound", "faulty"]),
      limit: atMost(0.4),
    },
    {
      what: "answers that say less than the streams show",
      part: countIn(runs, OMISSIONS),
      whole: countIn(runs, ["sound", "faulty"]),
      limit: atMost(0.4),
    },
    {
      what: "faulty seconds called healthy while writes fail",
      part: countIn(runs, ["falseHealthy"]),
      whole: countIn(runs, ["faulty"]),
      limit: atMost(0.1),
      aim: NONE,
    },
    {
      what: "lost leaders without terms: wrong answers",
      part: countIn(runs, WRONG_LOSSES),
      whole: countIn(runs, ["losses"]),
      limit: atMost(2),
      aim: NONE,
    },
    {
      what: "sound seconds with an alarm",
      part: countIn(runs, ["falseAlarms"]),
      whole: countIn(runs, ["sound"]),
      aim: NONE,
    },
    {
      what: "runs with a wrong answer",
      part: runs.filter((run) => countIn([run], WRONG) > 0).length,
      whole: runs.length,
      aim: NONE,
    },
  ];
}

function countIn(runs: readonly MarkCounts[], names: readonly Counted[]): number {
  return sumOf(runs.flatMap((run) => names.map((name) => run[name] ?? 0)));
}
