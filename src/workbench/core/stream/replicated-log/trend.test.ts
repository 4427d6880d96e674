/** When a member counts as catching up. */
import { expect, it } from "vitest";
import { GapTrend, willCatchUp } from "./trend.ts";

it.each([
  [650, 600, true],
  [651, 601, false],
  [100, 100, false],
  [100, 0, false],
])("a gap of %i that is %i after 5 s closes within a minute: %s", (before, after, expected) => {
  expect(willCatchUp({ at: 0, entries: before }, { at: 5_000, entries: after })).toBe(expected);
});

it("measures the rate over at least a second, and forgets gains after 5 s", () => {
  const trend = new GapTrend();
  const gaps = [0, 500, 1_000, 5_000, 6_000].map((at) => ({ at, entries: at === 0 ? 900 : 100 }));
  expect(gaps.map((gap) => trend.add(gap))).toEqual([false, false, true, true, false]);
});
