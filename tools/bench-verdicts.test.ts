import { expect, it } from "vitest";
import type { Result } from "../bench/targets.ts";
import { isFailure, rowOf } from "../bench/verdicts.ts";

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
