import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import type { Incident } from "#workbench/core/history/detect/incidents/index.ts";
import { isExpectedInTest } from "./timeline-source.ts";

const NOW = instant(60_000);
const FAULTS = [
  { at: instant(10_000), cause: "cut" },
  { at: instant(20_000), cause: "" },
];

it.each([
  ["the first election", { begin: 0, end: 400 }, true],
  ["no leader during a cut, and briefly after it", { begin: 11_000, end: 20_500 }, true],
  ["no leader long before a cut", { begin: 5_000, end: 12_000 }, false],
  ["no leader long after a cut", { begin: 11_000, end: 23_000 }, false],
  ["no leader ever since", { begin: 11_000 }, false],
  ["an old leader that is cut off", { type: "two-leaders", inDifferentTerms: true }, true],
  ["two leaders in one term", { type: "two-leaders" }, false],
  ["a lost connection", { type: "gap" }, false],
])("judges %s", (_, facts, isExpected) => {
  const span = "begin" in facts ? {} : { begin: 11_000, end: 15_000 };
  const incident = { type: "leaderless", ...span, ...facts } as Incident;
  expect(isExpectedInTest(incident, FAULTS, NOW)).toBe(isExpected);
  expect(isExpectedInTest(incident, [], NOW)).toBe(false);
});
