import { expect, test } from "vitest";
import { compareNames } from "./compare-names.ts";

test("names are sorted as people do", () => {
  const names = ["node-10", "Node-3", "node-2", "é", "f", "node-2b", "10.0.0.9:1", "10.0.0.10:1"];
  expect(names.toSorted(compareNames)).toEqual([
    "10.0.0.9:1",
    "10.0.0.10:1",
    "é",
    "f",
    "node-2",
    "node-2b",
    "Node-3",
    "node-10",
  ]);
});
