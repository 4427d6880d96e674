import { expect, it } from "vitest";
import { countOf, listOf, plural } from "./words.ts";

it("lists names as a sentence does", () => {
  const lists = [[], ["a"], ["a", "b"], ["a", "b", "c"]];
  expect(lists.map(listOf)).toEqual(["", "a", "a and b", "a, b and c"]);
});

it("uses the singular for exactly one", () => {
  expect([0, 1, 2].map((count) => countOf(count, "node"))).toEqual([
    "0 nodes",
    "1 node",
    "2 nodes",
  ]);
  expect(countOf(2, "reply", "replies")).toBe("2 replies");
  expect([1, 2].map((count) => plural(count, "is", "are"))).toEqual(["is", "are"]);
});
