import { expect, test } from "vitest";
import { sidesOf } from "./sides.ts";

test.each([
  ["no failing link", "abc", "", undefined],
  ["one link, with a way round it", "abc", "ab ba", undefined],
  ["one member that lost everybody", "abc", "ca cb", "c|ab"],
  ["two against three, told by either end", "abcde", "ac ad ea bc db be", "ab|cde"],
  ["the same with one link left", "abcde", "ac ad ea bc db", undefined],
  ["everybody alone", "abc", "ab bc ca", "a|b|c"],
  ["links to a member that is left out", "abc", "ad bd cd", undefined],
])("sides: %s", (_, members, pairs, expected) => {
  const links = pairs.split(" ").map(([from = "", to = ""]) => ({ from, to }));
  const sides = sidesOf(members.split(""), links);
  expect(sides?.map((side) => side.join("")).join("|")).toBe(expected);
});
