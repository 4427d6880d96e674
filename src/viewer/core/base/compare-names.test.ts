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

test("numbered names are in the collator's order, among themselves and among others", () => {
  const collator = new Intl.Collator("en", { numeric: true });
  const numbers = ["", "0", "2", "02", "10", "2b", "9007199254740992", "9007199254740993"];
  const names = ["", "n", "N", "node-", "node_"].flatMap((stem) => numbers.map((n) => stem + n));

  for (const a of names) {
    expect(names.map((b) => compareNames(a, b))).toEqual(names.map((b) => collator.compare(a, b)));
  }
});
