import { expect, it } from "vitest";
import { DEFAULT_SEED } from "../support/core/seed.ts";
import { compareScores } from "./faults/score-file.ts";
import { COMMITTED_SCORE, type MarkCounts, figuresOf as ofViews } from "./faults/views/figures.ts";
import { figuresOf as ofLaws } from "./laws/figures.ts";
import { NONE, atMost, breaksLimit, figureText, missesAim } from "./limits.ts";

it.each([
  [0, 0, /not measured +limit: at most 1 %; aim: 0$/],
  [1, 100, /1 in 100 .* limit: at most 1 %; aim: 0, missed$/],
  [2, 100, /limit: at most 1 %, BROKEN; aim: 0, missed$/],
])("tells the limit from the aim for %i in %i", (part, whole, text) => {
  expect(figureText({ what: "", part, whole, limit: atMost(1), aim: NONE })).toMatch(text);
});

it.each([
  ["missed", 8],
  ["falseHealthy", 1],
])("lets views bear `%s` %i times in 2,000 seconds", (mark, most) => {
  const figures = (count: number) => ofViews([{ sound: 1_000, faulty: 1_000, [mark]: count }]);
  expect(figures(most).some(missesAim)).toBe(true);
  expect(figures(most).some(breaksLimit)).toBe(false);
  expect(figures(most + 1).some(breaksLimit)).toBe(true);
});

it.each([
  [7, 3],
  [DEFAULT_SEED, 0],
  [undefined, 0],
])("lets laws with the seed %s fail %i of 1,000 trials", (seed, most) => {
  const figures = (count: number) =>
    ofLaws(Array.from({ length: 1_000 }, (_, index) => ({ seed, hasFailed: index < count })));
  expect(figures(most).some(breaksLimit)).toBe(false);
  expect(figures(most + 1).some(breaksLimit)).toBe(true);
});

it.each<[MarkCounts, string]>([
  [{ caught: 9, missed: 1 }, "same"],
  [{ caught: 9 }, "better"],
  [{ caught: 8 }, "worse"],
  [{ caught: 9, "other-names": 1 }, "worse"],
])("calls %j in views %s", (found, verdict) => {
  const committed = { 1: { caught: 9, missed: 1 } };
  expect(compareScores(COMMITTED_SCORE.totals, committed, { 1: found }).verdict).toBe(verdict);
});
