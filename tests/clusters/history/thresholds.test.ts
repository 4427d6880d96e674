import { expect, it } from "vitest";
import { RUNS } from "./support/runs.ts";
import { shiftTimes } from "./support/shift-times.ts";
import { missedThresholds } from "./support/thresholds.ts";

it("has at least 50 faults with Debian's packages alone", () => {
  const runs = RUNS.filter(({ name }) => !name.includes("newer"));
  expect(runs.flatMap(({ faults }) => faults).length).toBeGreaterThanOrEqual(50);
});

it.each([
  [50, 2, 5, "wrong guess", []],
  [50, 0, 50, "probably", []],
  [49, 0, 0, "right", ["49 faults, fewer than 50"]],
  [50, 3, 0, "right", ["47 of 50 agree, less than 95 %"]],
  [50, 0, 6, "not known", ["44 of 50 right, less than 90 %"]],
  [50, 0, 1, "WRONG", ['1 wrong without "probably"']],
] as const)("of %d faults %d differ and %d are %s", (length, differing, count, verdict, missed) => {
  const rows = Array.from({ length }, (_, index) => ({
    differences: index < differing ? ["another leader"] : [],
    verdict: index < count ? verdict : ("right" as const),
  }));
  expect(missedThresholds(rows)).toEqual(missed);
});

it("shifts times of any zone, and refuses a log in which it finds none", () => {
  expect(shiftTimes("2026-01-05T11:00:00.000+0100 a", 1_500)).toBe("2026-01-05T10:00:01.500Z a");
  expect(() => shiftTimes("Jan 5 10:00:00 a", 1_500)).toThrow("no time");
});
