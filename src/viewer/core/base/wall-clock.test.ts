import { expect, it } from "vitest";
import { instant } from "./instant.ts";
import { WallClock } from "./wall-clock.ts";

it("knows no time of day before it was set", () => {
  expect(new WallClock().unixTimeAt(instant(5))).toBeUndefined();
});

it("keeps what it said of the past when the machine slept or its clock was corrected", () => {
  const clock = new WallClock();
  clock.set(instant(1_000), 1_700_000_001_000);
  clock.set(instant(2_000), 1_700_000_002_040);
  clock.set(instant(3_000), 1_700_003_603_000);
  expect([0, 2_500, 3_000, 4_000].map((at) => clock.unixTimeAt(instant(at)))).toEqual([
    1_700_000_000_000, 1_700_000_002_500, 1_700_003_603_000, 1_700_003_604_000,
  ]);
});

it("stays small beside a clock that never rests", () => {
  const clock = new WallClock();
  for (let step = 0; step < 5_000; step += 1) clock.set(instant(step), step * 1_000);
  expect(clock.unixTimeAt(instant(5_000))).toBe(4_999_000 + 1);
});
