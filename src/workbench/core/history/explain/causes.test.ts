import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import type { Incident } from "../detect/incidents/index.ts";
import { explainingIncident } from "./causes.ts";
import { mayExplain } from "./rules/episode-bounds.ts";
import { leaderless, reported } from "#tests/support/core/rule-examples/example.ts";

function absence(begin: number, end: number): Incident {
  return {
    type: "absence",
    uuid: "b",
    how: "unreachable",
    wasLeader: false,
    isHearsay: false,
    begin: instant(begin),
    end: instant(end),
  };
}

it("takes an absence for a new one once its member has been seen back", () => {
  const first = absence(0, 10_000);
  expect(explainingIncident(absence(12_000, 20_000), [first])).toBeUndefined();
  expect(explainingIncident(absence(10_100, 20_000), [first])).toBe(first);
  const unfinished: Incident = { ...first, cutOff: true };
  expect(explainingIncident(absence(12_000, 20_000), [unfinished])).toBe(unfinished);
});

it("stops looking at a fault half a minute after its end", () => {
  const next = absence(60_000, 70_000);
  expect(mayExplain(absence(0, 40_000), next, next.begin)).toBe(true);
  expect(mayExplain(absence(0, 20_000), next, next.begin)).toBe(false);
});

it("puts an outage down to a reported problem that only rounding parts from it", () => {
  const cause = reported("a", 0, 5, { effect: "no-leader" });
  expect(explainingIncident(leaderless(5.000_001, 9), [cause])).toBe(cause);
  expect(explainingIncident(leaderless(6, 9), [cause])).toBeUndefined();
});
