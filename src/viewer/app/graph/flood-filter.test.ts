import { expect, test } from "vitest";
import { createFloodFilter } from "./ticker.ts";

test("a burst is drawn at once, a flood in every third frame, and its end at once", () => {
  const skips = createFloodFilter();
  const drawn = [8, 500, 508, 1_000, 1_500, 2_000, 2_500, 3_000, 3_001].filter((n) => !skips(n));
  expect(drawn).toEqual([8, 500, 508, 1_000, 2_500, 3_001]);
});
