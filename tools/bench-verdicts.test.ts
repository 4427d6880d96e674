import { expect, it } from "vitest";
import { compareRounds } from "../bench/comparison.ts";
import { type Result, judgeAmount, judgeChecks, results } from "../bench/targets.ts";
import { isFailure, listedRows, rowOf } from "../bench/verdicts.ts";

const ROW = { what: "a row", figure: "", ratio: "" };
const TIMED = { ...ROW, timing: { value: 1, unit: "ms", isRate: false } };

it.each<[Result, string, boolean]>([
  [{ ...ROW, value: 2, limit: ["≤", 2] }, "ok", false],
  [{ ...ROW, value: 2.1, limit: ["≤", 2] }, "limit broken", true],
  [{ ...ROW, value: Infinity, limit: ["≥", 1] }, "limit broken", true],
  [{ ...TIMED, value: 1, aim: ["≤", 1] }, "ok", false],
  [{ ...TIMED, value: 10, aim: ["≤", 1] }, "aim missed", false],
  [{ ...TIMED, value: NaN }, "not measured", true],
  [{ ...TIMED, value: 1 }, "not judged", false],
  [TIMED, "not judged", false],
])("the benchmark result %j is %s", (result, expected, fails) => {
  const { verdict } = rowOf(result);
  expect([verdict, isFailure(verdict)]).toEqual([expected, fails]);
});

it("lists a self-check only if it fails, also against another commit", () => {
  judgeChecks("passes", [true, true]);
  judgeChecks("fails", [true, false]);
  judgeAmount("an amount", [0, "frames"], ["≤", 0]);
  const ours = results.splice(-3);
  for (const rows of [listedRows(ours), compareRounds([{ ours, theirs: ours }])]) {
    expect(rows.map(({ cells, verdict }) => [cells[0], isFailure(verdict)])).toEqual([
      ["fails", true],
      ["an amount", false],
    ]);
  }
});
