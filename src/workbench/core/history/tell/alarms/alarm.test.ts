import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { type Alarm, compareUrgency, isUrgent, learnedLeaderlessThreshold } from "./alarm.ts";

const alarm = (type: Alarm["type"], spare?: number): Alarm =>
  ({
    key: `${type} ${spare}`,
    type,
    begin: instant(0),
    raisedAt: instant(0),
    ...(spare !== undefined && { spare }),
  }) as Alarm;

it("sorts the most urgent alarm first, whichever was raised first", () => {
  const sorted = [
    alarm("quorum-lost"),
    alarm("two-leaders"),
    alarm("leaderless"),
    alarm("gap"),
    alarm("quorum-at-risk", 0),
    alarm("quorum-at-risk", 1),
    alarm("flapping"),
  ];

  expect(sorted.toReversed().toSorted(compareUrgency)).toEqual(sorted);
  // No warning comes before an urgent alarm.
  expect(sorted.map(isUrgent)).toEqual([true, true, true, true, true, false, false]);
});

it("waits 10 s for a leader until it has seen an election or a timeout", () => {
  expect(learnedLeaderlessThreshold([], [], undefined)).toBe(10_000);
});
