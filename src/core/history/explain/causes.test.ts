import { expect, it } from "vitest";
import { instant } from "../../base/index.ts";
import type { Incident } from "../detect/incidents/index.ts";
import { explainingIncident } from "./causes.ts";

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
