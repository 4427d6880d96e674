/** Compares lectures with the committed score of the same seeds, so that the score can only improve. */
import { readFileSync, writeFileSync } from "node:fs";
import { sumOf } from "../../../../src/core/base/index.ts";
import { type LectureScore, MISTAKES, type Mistake } from "./score.ts";

/** One lecture's faults and splits, how many of them are told, and its mistakes by kind. */
export type Tally = LectureScore["coverage"] & {
  readonly splits: number;
  readonly splitsTold: number;
} & Partial<Record<Mistake["kind"], number>>;
export type TalliesBySeed = Readonly<Record<string, Tally>>;

export interface Comparison {
  readonly verdict: "same" | "better" | "worse" | "unscored";
  /** A line for each figure that differs, or for each seed that has no score. */
  readonly changes: readonly string[];
}

interface Figure {
  readonly name: string;
  readonly isMoreBetter: boolean;
  of(tallies: readonly Tally[]): number;
}

const FILE = new URL("score.json", import.meta.url);
const KINDS = Object.keys(MISTAKES) as readonly Mistake["kind"][];
const FIGURES: readonly Figure[] = [
  ...KINDS.map((kind): Figure => ({
    name: kind,
    isMoreBetter: false,
    of: (tallies) => sumOf(tallies.map((tally) => tally[kind] ?? 0)),
  })),
  { name: "% of faults told", isMoreBetter: true, of: percentTold },
  {
    name: "splits told",
    isMoreBetter: true,
    of: (tallies) => sumOf(tallies.map(({ splitsTold }) => splitsTold)),
  },
];

export function tallyOf({
  coverage,
  splits,
  mistakes,
}: Pick<LectureScore, "coverage" | "splits" | "mistakes">): Tally {
  const tally: Tally = { ...coverage, splits: splits.watched, splitsTold: splits.told };
  for (const { kind } of mistakes) tally[kind] = (tally[kind] ?? 0) + 1;
  return tally;
}

export function percentTold(tallies: readonly Tally[]): number {
  const told = sumOf(tallies.map((tally) => tally.told));
  return (100 * told) / sumOf(tallies.map((tally) => tally.staged));
}

/** Compares the totals. A gain in one figure doesn't make up for a loss in another. */
export function compareScores(committed: TalliesBySeed, found: TalliesBySeed): Comparison {
  const seeds = Object.keys(found);
  const unscored = seeds.filter((seed) => committed[seed] === undefined);
  if (unscored.length > 0)
    return { verdict: "unscored", changes: unscored.map((seed) => `seed ${seed} has no score`) };
  const changes: string[] = [];
  let isWorse = false;
  for (const figure of FIGURES) {
    const before = figure.of(seeds.map((seed) => committed[seed]!));
    const now = figure.of(Object.values(found));
    if (now === before) continue;
    isWorse ||= figure.isMoreBetter ? now < before : now > before;
    const changed = seeds.filter(
      (seed) => figure.of([committed[seed]!]) !== figure.of([found[seed]!]),
    );
    const [from, to] = [before, now].map((value) => Number(value.toFixed(2)));
    changes.push(`${figure.name}: from ${from} to ${to} (seeds: ${changed.join(", ")})`);
  }
  if (changes.length === 0) return { verdict: "same", changes };
  return { verdict: isWorse ? "worse" : "better", changes };
}

export function readScore(file: URL | string = FILE): TalliesBySeed {
  return JSON.parse(readFileSync(file, "utf8")) as TalliesBySeed;
}

/** Writes a line for each seed. Seeds that weren't played keep theirs. */
export function writeScore(found: TalliesBySeed, file: URL | string = FILE): void {
  const lines = Object.entries({ ...readScore(file), ...found }).map(
    ([seed, tally]) => `  "${seed}": ${JSON.stringify(tally, undefined, 1).replace(/\s+/g, " ")}`,
  );
  writeFileSync(file, `{\n${lines.join(",\n")}\n}\n`);
}
