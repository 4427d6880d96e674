import { expect, it } from "vitest";
import { problem } from "#tests/support/core/problem-fixture.ts";
import { instant } from "#viewer/core/base/index.ts";
import { ongoingAmong } from "./problems.ts";

it("lets a problem begin and end at an instant that differs only by rounding", () => {
  const rounded = { ...problem("unreachable", "a", 0), from: 100.000_2, until: 200.000_2 };
  expect(ongoingAmong([rounded], instant(100))).toEqual([rounded]);
  expect(ongoingAmong([rounded], instant(200))).toEqual([]);
});
