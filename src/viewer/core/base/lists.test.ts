import { expect, test } from "vitest";
import { groupBy, mapSome } from "./lists.ts";

test.each([1, 3, 255, 256, 257, 30_000])("a long list in %i groups keeps its order", (count) => {
  const items = Array.from({ length: 30_000 }, (_, index) => index);
  const keyOf = (item: number) => (7 * item) % count || undefined;
  const groups = groupBy(items, keyOf);
  expect(groups.size).toBe(count);
  expect([...groups]).toEqual([...groupBy(items.values(), keyOf)]);
});

test("mapSome leaves out only undefined, and leaves the list alone", () => {
  const items = [0, 1, 2, 3];
  expect(mapSome(items, (item) => (item % 2 === 0 ? item * 5 : undefined))).toEqual([0, 10]);
  expect(items).toEqual([0, 1, 2, 3]);
});
