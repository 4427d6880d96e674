import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { filmedTimeRange } from "./film.ts";

test("a film has at most two minutes of a time range", () => {
  const from = instant(1_000);
  expect(filmedTimeRange({ from, to: instant(2_500) })).toEqual({ from: 1_000, to: 2_500 });
  expect(filmedTimeRange({ from, to: instant(200_000) })).toEqual({ from: 1_000, to: 121_000 });
});
