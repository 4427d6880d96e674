import { expect, it } from "vitest";
import { NOON } from "../../../../tests/support/core/problem-fixture.ts";
import { SteadyClock } from "./steady-clock.ts";

it("waits out a late message, but goes on after the clock was set back", () => {
  const times = (...stamps: readonly number[]): readonly number[] => {
    const clock = new SteadyClock();
    return stamps.map((ms) => (clock.read(NOON + ms) ?? NaN) - NOON);
  };
  expect(times(9_000, 8_800, 9_100)).toEqual([9_000, 9_000, 9_100]);
  expect(times(9_000, 1_000, 1_300)).toEqual([9_000, 9_000, 9_300]);
});
