import { expect, test } from "vitest";
import { wrapWords } from "./wrap.ts";

test.each([
  [
    ["one", "two", "three"],
    ["- one two", "  three"],
  ],
  [
    ["a", "unbreakable-word", "b"],
    ["- a", "  unbreakable-word", "  b"],
  ],
  [
    ["集群", "集群"],
    ["- 集群", "  集群"],
  ],
  [
    ["a:7", " b", " error"],
    ["- a:7  b", "  error"],
  ],
  [[], []],
])("%j is wrapped at ten columns", (words, lines) => {
  expect(wrapWords(words, 10, "- ", "  ")).toEqual(lines);
});
