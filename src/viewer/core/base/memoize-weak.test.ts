import { expect, test, vi } from "vitest";
import { memoizeWeak } from "./memoize-weak.ts";

test("computes once for each object, even if the result is undefined", () => {
  const compute = vi.fn<(list: number[]) => number | undefined>((list) => list[0]);
  const first = memoizeWeak(compute);
  const empty: number[] = [];
  const filled = [7];

  expect([empty, filled, empty, filled].map((list) => first(list))).toEqual([
    undefined,
    7,
    undefined,
    7,
  ]);

  expect(compute).toHaveBeenCalledTimes(2);
});
