import { expect, it } from "vitest";
import { type Coverage, silenceTells } from "./coverage.ts";

const stretches = [
  { from: 100, to: 200, beginsWithStart: false },
  { from: 300, to: 400, beginsWithStart: true },
];

it.each<[string, Coverage | undefined, number, number, number, boolean]>([
  ["inside a stretch", { stretches }, 100, 200, 0, true],
  ["until a repeat is overdue", { stretches }, 310, 360, 45, true],
  ["before a repeat is due", { stretches }, 310, 350, 45, false],
  ["of a line that is never repeated", { stretches }, 300, 400, Infinity, false],
  ["before the log begins", { stretches }, 90, 150, 0, false],
  ["after the log ends", { stretches }, 350, 401, 0, false],
  ["across a restart", { stretches }, 150, 350, 0, false],
  ["without a log", undefined, 100, 200, 0, false],
  ["in a filtered log", { stretches, lacks: "filtered" }, 100, 200, 0, false],
  ["in lines of unknown order", { stretches, lacks: "order" }, 100, 200, 0, false],
  ["in the part that was fetched", { stretches, lacks: "unfetched" }, 100, 200, 0, true],
])("rule 1: silence %s", (_, coverage, from, to, everyMs, tells) => {
  expect(silenceTells(coverage, from, to, everyMs)).toBe(tells);
});
