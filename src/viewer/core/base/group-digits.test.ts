/** Numbers with thousands separators. */
import { expect, it } from "vitest";
import { groupDigits } from "./group-digits.ts";

it.each([0, 999, 1_000, -999, -1_000, 262_144, 2 ** 53 - 1, 1e21, 1_234.5, Infinity, NaN])(
  "writes %d as Intl does",
  (value) => {
    expect(groupDigits(value)).toBe(value.toLocaleString("en"));
  },
);
