/** Turns the rounds of one benchmark on two commits into the rows of a table. */
import { type Pair, slowdownOf } from "./slowdown.ts";
import { median } from "./table.ts";
import { type Result, type Target, type Timing, formatNumber } from "./targets.ts";
import { type Row, formatTarget, holds, listedRows } from "./verdicts.ts";

type Side = "ours" | "theirs";
export type Round = Readonly<Record<Side, readonly Result[]>>;

export const COMPARISON_HEAD = ["what", "ours", "theirs", "cost", "rounds", "limit"];

/** One for each round; NaN where the row is missing. */
function valuesOf(rounds: readonly Round[], side: Side, what: string): number[] {
  return rounds.map((round) => {
    const result = round[side].find((each) => each.what === what);
    return result?.timing?.value ?? result?.value ?? NaN;
  });
}

function timingRow(rounds: readonly Round[], what: string, { unit, isRate }: Timing): Row {
  const ours = valuesOf(rounds, "ours", what);
  const theirs = valuesOf(rounds, "theirs", what);
  const costOf = (value = NaN): number => (isRate ? 1 / value : value);
  const pairs = ours.map((value, round): Pair => [costOf(value), costOf(theirs[round])]);
  const { ratio, least, most, verdict } = slowdownOf(pairs);
  const figures = [ours, theirs].map((values) => `${formatNumber(median(values))} ${unit}`);
  const cost = `${formatNumber(ratio)} × (${formatNumber(least)}–${formatNumber(most)})`;
  return { cells: [what, ...figures, cost, `${rounds.length}`, ""], verdict };
}

function amountRow(rounds: readonly Round[], what: string, limit: Target): Row {
  const ours = median(valuesOf(rounds, "ours", what));
  const theirs = median(valuesOf(rounds, "theirs", what));
  const figures = [ours, theirs].map(formatNumber);
  const cells = [what, ...figures, "", `${rounds.length}`, formatTarget(limit)];
  return { cells, verdict: holds(ours, limit) ? "ok" : "limit broken" };
}

export function compareRounds(rounds: readonly Round[]): readonly Row[] {
  return listedRows(rounds[0]?.ours ?? [], (result) =>
    result.timing === undefined
      ? amountRow(rounds, result.what, result.limit)
      : timingRow(rounds, result.what, result.timing),
  );
}
