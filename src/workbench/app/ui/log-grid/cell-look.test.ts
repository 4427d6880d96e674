import { expect, test } from "vitest";
import { serialTag } from "./cell-look.ts";

test("a long serial number keeps its end", () => {
  expect([3, 1234, 9_007_199_254_740_991].map(serialTag)).toEqual(["#3", "#1234", "#…91"]);
});
