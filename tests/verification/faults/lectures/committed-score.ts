/** What the committed score keeps of each lecture, and which totals it compares. */
import { sumOf } from "#viewer/core/base/index.ts";
import type { Total } from "../score-file.ts";
import { type LectureScore, MISTAKES, type Mistake } from "./score.ts";

/** One lecture's faults and splits, how many of them are told, and its mistakes by kind. */
export type Tally = LectureScore["coverage"] & {
  readonly splits: number;
  readonly splitsTold: number;
} & Partial<Record<Mistake["kind"], number>>;

const KINDS = Object.keys(MISTAKES) as readonly Mistake["kind"][];
const TOTALS: readonly Total<Tally>[] = [
  ...KINDS.map((kind): Total<Tally> => ({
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

export const COMMITTED_SCORE = { file: new URL("score.json", import.meta.url), totals: TOTALS };

export function tallyOf({
  coverage,
  splits,
  mistakes,
}: Pick<LectureScore, "coverage" | "splits" | "mistakes">): Tally {
  const tally: Tally = { ...coverage, splits: splits.watched, splitsTold: splits.told };
  for (const { kind } of mistakes) tally[kind] = (tally[kind] ?? 0) + 1;
  return tally;
}

function percentTold(tallies: readonly Tally[]): number {
  const told = sumOf(tallies.map((tally) => tally.told));
  return (100 * told) / sumOf(tallies.map((tally) => tally.staged));
}
