import { expect, it } from "vitest";
import { EventLabels } from "./labels.ts";

it("gives each event its own label, also after a cut", () => {
  const labels = new EventLabels();
  for (const [seq, sent] of [undefined, "a 1", "a 1", undefined, 0, "a 2"].entries()) {
    labels.add(seq, 3, sent);
  }

  labels.cut(5);
  labels.add(5, 3, undefined);

  expect([0, 1, 2, 3, 4, 5].map((seq) => labels.at(seq, 3))).toEqual([
    undefined,
    "a 1",
    "a 1",
    undefined,
    "0",
    undefined,
  ]);
});

it("forgets the oldest labels of the busiest kind, and keeps a rare one", () => {
  const labels = new EventLabels();
  labels.add(0, 5, "mkdir /a");
  for (let seq = 1; seq <= 40_000; seq++) labels.add(seq, 1, `${seq}`.padEnd(300));
  expect(labels.at(0, 5)).toBe("mkdir /a");
  expect(labels.at(1, 1)).toBeUndefined();
  expect(labels.at(40_000, 1)).toBe(`${"40000".padEnd(199)}…`);
});
