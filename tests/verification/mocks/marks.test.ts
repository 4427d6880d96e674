import { expect, it } from "vitest";
import { outcomeOf } from "./marks.ts";

it.each([
  ["twins where some stop", 166, "contract broken", "known"],
  ["twins where some stop", 166, "false alarm", "failed"],
  ["twins where some stop", 166, undefined, "mended"],
  ["twins where some stop", 167, "contract broken", "failed"],
  ["twins where some never reply", 166, "contract broken", "failed"],
  ["sound mocks", 166, "doubted", "passed"],
  ["sound mocks", 166, undefined, "passed"],
])("excuses only a known failure: %s, seed %i, %s", (title, seed, mark, outcome) => {
  expect(outcomeOf(title, seed, mark)).toBe(outcome);
});
