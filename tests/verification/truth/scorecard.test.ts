import { expect, it } from "vitest";
import type { OnClaim } from "./judge.ts";
import { Scorecard } from "./scorecard.ts";

/** 20 s after one fault, with 3 s to notice. */
function failuresOf(claim: (ms: number, add: OnClaim) => void, keepsChanging = false): number {
  const card = new Scorecard(3_000);
  for (let ms = 0; ms <= 20_000; ms += 500) {
    const changedAtMs = keepsChanging ? ms : 0;
    card.addInstant({ ms, faultAtMs: 0, changedAtMs }, (add) => claim(ms, add));
  }
  return card.falseClaims.size;
}

it("forgives a false claim only while its observer can't have noticed", () => {
  expect(failuresOf((ms, add) => add("majority", ms > 3_000))).toBe(0);
  expect(failuresOf((ms, add) => add("majority", ms > 3_500))).toBe(1);
});

it("does not forgive one that comes and goes, or changes its number", () => {
  expect(failuresOf((ms, add) => add("nobody leads", ms !== 10_000))).toBe(1);
  expect(failuresOf((ms, add) => add("tolerates N failures", false, ms % 1_000))).toBe(2);
});

it("does not forgive one that lasts while the cluster keeps changing", () => {
  expect(failuresOf((_ms, add) => add("majority", false), true)).toBe(1);
});
