import { expect, it } from "vitest";
import { NOON } from "#tests/support/core/problem-fixture.ts";
import { SteadyClock } from "./steady-clock.ts";

it("waits out a late message, but goes on after the clock was set back", () => {
  const times = (...stamps: readonly number[]): readonly number[] => {
    const clock = new SteadyClock();
    return stamps.map((ms) => (clock.read(NOON + ms, 0) ?? NaN) - NOON);
  };
  expect(times(9_000, 8_800, 9_100)).toEqual([9_000, 9_000, 9_100]);
  expect(times(9_000, 1_000, 1_300)).toEqual([9_000, 9_000, 9_300]);
});

it("goes on after a small step back, if the message came too late to have been overtaken", () => {
  const clock = new SteadyClock();
  clock.read(NOON + 9_000, 0);
  clock.read(NOON + 8_100, 200);
  expect(clock.read(NOON + 8_400, 500)).toBe(NOON + 9_300);
});
