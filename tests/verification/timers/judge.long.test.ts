import { expect, test } from "vitest";
import { judge } from "./judge.ts";
import { trialOf } from "./trial.ts";

test("the judge catches a range that promises too much time", () => {
  const { mistakes } = judge(trialOf(1, "ranged", false, { minMs: 3_900, maxMs: 6_000 }));
  expect([...mistakes.keys()]).toContain("a timer ran out before the marked stretch");
});

test("the judge catches rings and steps of timers that were never restarted, and never ran out", () => {
  const trial = trialOf(1, "ranged", false);
  const { read, mistakes } = judge(trial);
  expect([read.rings > 0, read.steps > 0, mistakes.size]).toEqual([true, true, 0]);

  const idle = { restarts: [], calls: [], timeouts: [] };
  const truth = new Map([...trial.truth.keys()].map((uuid) => [uuid, idle]));
  expect([...judge({ ...trial, truth }).mistakes.keys()]).toEqual([
    "a ring was refilled, and the timer was not",
    "the step's timer did not run out then",
  ]);
});
