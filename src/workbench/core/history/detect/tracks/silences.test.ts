import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { FINDING_DEFAULTS } from "../findings/findings.ts";
import { type Incident, boundOf } from "../incidents/index.ts";
import { Silences } from "./silences.ts";

it.each([
  [5_000, 9_000, "exact"],
  [5_000, 20_100, "or less"],
  [20_100, 20_200, "none"],
  [20_100, 25_000, "or longer"],
  [22_000, 25_000, "exact"],
])("bounds %i to %i ms, around a silence from 10 to 20 s: %s", (from, until, bound) => {
  const silences = new Silences();
  silences.add(instant(10_000), instant(20_000));

  const incident: Incident = {
    type: "two-leaders",
    begin: instant(from),
    end: instant(until),
    leaders: [],
  };

  expect(boundOf([silences.withBounds(incident)])).toBe(bound);
  const finding = { ...FINDING_DEFAULTS, kind: "unreachable", members: [], from, until } as const;
  const { began, ended } = silences.findingWithBounds(finding);
  expect(began?.earliest === -Infinity).toBe(bound === "or longer" || bound === "none");
  expect(ended?.earliest === -Infinity).toBe(bound === "or less" || bound === "none");
});
