import { expect, it } from "vitest";
import {
  STEPPED_DOWN,
  leaderless,
  span,
  split,
} from "#tests/support/core/rule-examples/example.ts";
import { accountOf } from "./account.ts";

it.each([
  [19, "was cut off"],
  [15, "stepped down"],
])("a leader that falls at 20 s, after a cut that healed at %i s, %s", (healedAt, how) => {
  const { elections } = accountOf({
    absences: [],
    problems: [],
    staged: [],
    snapshots: [],
    explanations: [],
    violations: [],
    origin: undefined,
    from: 0,
    leaderships: [
      { uuid: "a", term: 1, ...span(0, 20), beganUnseen: true },
      { uuid: "b", term: 2, ...span(25, 40) },
    ],
    observed: [split(10, healedAt), leaderless(20, 25, { lost: STEPPED_DOWN, winner: "b" })],
  });

  expect(elections.map(({ lost }) => lost?.how)).toEqual([how]);
});
