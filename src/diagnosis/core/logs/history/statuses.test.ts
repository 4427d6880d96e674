import { expect, test } from "vitest";
import { type Step, createSources, secondOf } from "#tests/support/core/log-facts-fixture.ts";
import type { Habits } from "../read/log-fact.ts";
import { traceStatuses } from "./statuses.ts";

const CAMPAIGNS: Step = [0, "a", { type: "role", role: "candidate", term: 2 }];
const MENTIONS = { type: "mentions" } as const;

function statusesOfA(steps: readonly Step[], habits?: Habits): readonly unknown[] {
  const { times, kinds } = traceStatuses([], createSources(steps, habits)).statuses;
  return kinds.flatMap(({ member, status: { life, role } }, index) =>
    member.name === "a" ? [[secondOf(times[index] ?? 0), life, role]] : [],
  );
}

test("a candidate that doesn't campaign again in its system's time is no longer a candidate", () => {
  expect(statusesOfA([CAMPAIGNS, [60, "a", MENTIONS]], { candidacyMs: 3_000 })).toEqual([
    [0, "up", "candidate"],
    [3, "up", undefined],
  ]);
});

test("a candidate that got a vote, and logs no outcome for 10 s, has no known role", () => {
  const statuses = statusesOfA([
    CAMPAIGNS,
    [1, "b", { type: "voted", other: "a", term: 2, granted: true }],
    [11, "a", MENTIONS],
    [12, "a", MENTIONS],
  ]);

  expect(statuses).toEqual([
    [0, "up", "candidate"],
    [12, "up", undefined],
  ]);
});
