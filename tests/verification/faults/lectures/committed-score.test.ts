import { join } from "node:path";
import { expect, it } from "vitest";
import { folderOf } from "../../../support/server/temporary.ts";
import { type Comparison, compareScores, readScore, writeScore } from "../score-file.ts";
import { COMMITTED_SCORE, type Tally, tallyOf } from "./committed-score.ts";

const { totals } = COMMITTED_SCORE;
const FLAWED: Tally = { staged: 10, told: 8, splits: 5, splitsTold: 4, wrong: 2 };
const FLAWLESS: Tally = { staged: 10, told: 10, splits: 5, splitsTold: 4 };
const COMMITTED = { 1: FLAWED, 2: FLAWLESS };

it.each<[Partial<Tally>, Comparison["verdict"]]>([
  [{}, "same"],
  [{ wrong: 3 }, "worse"],
  [{ clients: 1 }, "worse"],
  [{ wrong: 0, mistimed: 1 }, "worse"],
  [{ wrong: 0, told: 7 }, "worse"],
  [{ wrong: 3, told: 10 }, "worse"],
  [{ splitsTold: 3 }, "worse"],
  [{ staged: 11 }, "worse"],
  [{ wrong: 1 }, "better"],
  [{ told: 9 }, "better"],
])("calls a change to %j %s", (change, verdict) => {
  const found = { ...COMMITTED, 1: { ...FLAWED, ...change } };
  expect(compareScores(totals, COMMITTED, found).verdict).toBe(verdict);
});

it("names the figures and the seeds that have changed", () => {
  expect(compareScores(totals, COMMITTED, { 1: FLAWED, 2: FLAWED }).changes).toEqual([
    "wrong: from 2 to 4 (seeds: 2)",
    "% of faults told: from 90 to 80 (seeds: 2)",
  ]);
});

it("compares the totals of the seeds that were played", () => {
  expect(compareScores(totals, COMMITTED, { 1: FLAWLESS, 2: FLAWED }).verdict).toBe("same");
  expect(compareScores(totals, COMMITTED, { 2: FLAWLESS }).verdict).toBe("same");
  expect(compareScores(totals, COMMITTED, { 3: FLAWLESS }).verdict).toBe("unscored");
});

it("counts the mistakes by kind", () => {
  const wrong = { kind: "wrong", viewer: "first", text: "" } as const;
  const mistakes = [wrong, { ...wrong, kind: "untold" }, wrong] as const;
  const coverage = { staged: 10, told: 10 };
  const splits = { watched: 5, told: 4 };
  expect(tallyOf({ coverage, splits, mistakes })).toEqual({ ...FLAWLESS, wrong: 2, untold: 1 });
});

it("rewrites only the seeds that were played", async () => {
  const file = join(await folderOf({ "score.json": JSON.stringify(COMMITTED) }), "score.json");
  writeScore({ 1: FLAWLESS }, file);
  expect(readScore(file)).toEqual({ 1: FLAWLESS, 2: FLAWLESS });
});
