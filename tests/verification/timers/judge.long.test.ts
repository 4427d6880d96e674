import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { judge, stepMistakes } from "./judge.ts";
import { type Trial, trialOf } from "./trial.ts";

function mistakesIfIdle(trial: Trial) {
  const idle = { restarts: [], calls: [], timeouts: [] };
  const truth = new Map([...trial.truth.keys()].map((uuid) => [uuid, idle]));
  return [...judge({ ...trial, truth }).mistakes.keys()];
}

test("the judge catches a range that promises too much time", () => {
  const { mistakes } = judge(trialOf(1, "ranged", false, { minMs: 3_900, maxMs: 6_000 }));
  expect([...mistakes.keys()]).toContain("a timer ran out before the marked stretch");
});

test("the judge catches rings and steps of timers that were never restarted, and never ran out", () => {
  const trial = trialOf(1, "ranged", false);
  const { read, mistakes } = judge(trial);
  expect([read.rings > 0, read.steps > 0, mistakes.size]).toEqual([true, true, 0]);

  expect(mistakesIfIdle(trial)).toEqual([
    "a ring was refilled, and the timer was not",
    "the step's timer did not run out then",
  ]);
});

test("the judge catches a race of timers that never ran", () => {
  // Only some lectures reveal a timeout.
  const mistakes = [1, 2, 3, 4].flatMap((seed) => mistakesIfIdle(trialOf(seed, "ranged", false)));
  expect(mistakes).toContain("a timer had another time left");
});

test.each([
  [{ timeoutMs: 5_000, leftMs: 1_000 }, [5_000], []],
  [{ timeoutMs: 5_500, leftMs: 1_000 }, [5_000], ["a timeout had another length"]],
  [{ timeoutMs: 5_000, leftMs: 500 }, [5_000], ["a timer had another time left"]],
  [
    { timeoutMs: 3_200, leftMs: 0 },
    [3_200],
    ["another timer ran out first", "a timer had another time left"],
  ],
])("the judge holds the race's timer %j against timeouts at %j", (timer, timeouts, expected) => {
  const truth = new Map([
    ["a", { restarts: [0], calls: [], timeouts: [4_000] }],
    ["b", { restarts: [0], calls: [], timeouts }],
  ]);
  const race = { longestMs: 6_000, timers: new Map([["b", timer]]) };
  const mistakes = [...stepMistakes({ timedOut: "a", at: instant(4_000), race }, truth)];
  expect(mistakes.map(([mistake]) => mistake)).toEqual(expected);
});
