import * as fc from "fast-check";
import { expect, it } from "vitest";
import { firstIndexWhere } from "./binary-search.ts";

it("finds the index that a search from the beginning finds", async () => {
  const numbers = fc.array(fc.integer({ min: 0, max: 20 }), { maxLength: 60 });
  await fc.assert(
    fc.property(numbers, fc.nat(20), fc.nat(60), (unsorted, least, start) => {
      const sorted = unsorted.toSorted((a, b) => a - b);
      const low = Math.min(start, sorted.length);
      const expected = sorted.findIndex((value, index) => index >= low && value >= least);
      const found = firstIndexWhere(low, sorted.length, (index) => (sorted[index] ?? 0) >= least);
      expect(found).toBe(expected === -1 ? sorted.length : expected);
    }),
  );
});
