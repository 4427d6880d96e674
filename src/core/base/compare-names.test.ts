import { expect, test } from "vitest";
import { compareNames } from "./compare-names.ts";
import { randomFrom } from "./random.ts";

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

test("the order is the browser's own, whatever the names are", { tags: "long" }, () => {
  const { compare } = new Intl.Collator("en", { numeric: true });
  const random = randomFrom(20_261_223);
  const below = (limit: number): number => Math.floor(random() * limit);
  const nameOf = (): string =>
    Array.from({ length: 1 + below(5) }, () => "0019aB-٣ ."[below(10)]).join("");
  for (let i = 0; i < 20_000; i++) {
    const a = nameOf();
    const b = nameOf();
    expect(Math.sign(compareNames(a, b)), `${a} | ${b}`).toBe(Math.sign(compare(a, b)));
  }
});
