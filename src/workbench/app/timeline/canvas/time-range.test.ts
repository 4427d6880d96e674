import { expect, it } from "vitest";
import { withEndAt } from "./time-range.ts";

const BOUNDS = { from: 0, to: 60_000 };
const TIME_RANGE = { begin: 10_000, end: 20_000 };

it("moves one end, within what can be shown", () => {
  expect(withEndAt(TIME_RANGE, "begin", 5_000, BOUNDS)).toEqual({ begin: 5_000, end: 20_000 });
  expect(withEndAt(TIME_RANGE, "begin", -5_000, BOUNDS)).toEqual({ begin: 0, end: 20_000 });
  expect(withEndAt(TIME_RANGE, "end", 90_000, BOUNDS)).toEqual({ begin: 10_000, end: 60_000 });
});

it("never lets the ends change places", () => {
  expect(withEndAt(TIME_RANGE, "begin", 30_000, BOUNDS)).toEqual({ begin: 19_999, end: 20_000 });
  expect(withEndAt(TIME_RANGE, "end", 1_000, BOUNDS)).toEqual({ begin: 10_000, end: 10_001 });
});
