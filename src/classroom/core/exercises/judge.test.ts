import { expect, test } from "vitest";
import { type PlayedStep, act, after, host } from "../lessons/index.ts";
import { type Run, seconds } from "../simulation/index.ts";
import { Judge, startOf } from "./judge.ts";
import { NO_LEADER } from "./elections.ts";
import { solve } from "#tests/support/core/exercise-solutions.ts";

const SOLVED = solve(NO_LEADER);
const START = startOf(NO_LEADER);

test("a run stays done, whatever happens later", () => {
  const done = new Judge(NO_LEADER).follow(SOLVED);
  const resume = { at: SOLVED.until, action: { type: "resume-all" } } as const;
  const actions = [...SOLVED.actions, resume];
  const longer: Run = { ...SOLVED, actions, until: SOLVED.until + seconds(30) };
  expect(new Judge(NO_LEADER).follow(longer)).toEqual(done);
});

test("a growing run is judged like a finished one, in pieces of any size", () => {
  const growing = new Judge(NO_LEADER);
  for (let until = START.until; until <= SOLVED.until; until += seconds(0.7)) {
    const run = { ...SOLVED, actions: SOLVED.actions.filter(({ at }) => at <= until), until };
    let judgement = growing.follow(run, 7);
    while (judgement === undefined) judgement = growing.follow(run, 7);
    expect(judgement).toEqual(new Judge(NO_LEADER).follow(run));
  }
});

test("a judge notices that a run was changed or goes back", () => {
  const one = new Judge(NO_LEADER);
  expect(one.follow(SOLVED)?.type).toBe("done");
  expect(one.follow(START)).toEqual({ type: "open", missing: "S1 leads." });
  expect(one.follow(SOLVED)?.type).toBe("done");
  expect(one.follow({ ...START, until: SOLVED.until })?.type).toBe("open");
});

const OTHER_START = "This run did not begin with the cluster of this exercise.";

test.each<readonly [string, Run, string]>([
  ["another seed", { ...SOLVED, setup: { ...SOLVED.setup, seed: 99 } }, OTHER_START],
  ["fewer servers", { ...SOLVED, setup: { ...SOLVED.setup, voters: 1 } }, OTHER_START],
  ["another beginning", { ...SOLVED, actions: SOLVED.actions.slice(1) }, OTHER_START],
  ["actions before the exercise begins", tooEarly(), OTHER_START],
])("a run does not count with %s", (_, run, reason) => {
  expect(new Judge(NO_LEADER).follow(run)).toEqual({ type: "refused", reason });
});

function tooEarly(): Run {
  const [first, ...others] = SOLVED.actions;
  const crash = { at: START.until - 1, action: { type: "crash", node: 1 } } as const;
  return { ...SOLVED, actions: first === undefined ? [] : [first, crash, ...others] };
}

test.each<readonly [string, PlayedStep, string]>([
  [
    "a rule is switched off",
    { actions: [act({ type: "break-rules", faults: ["votes-twice"] })], until: after(1) },
    "This exercise does not allow switching off a rule of Raft.",
  ],
  [
    "a disk is wiped",
    { actions: [host("wipe-disk", 1)], until: after(1) },
    "This exercise does not allow wiping a disk.",
  ],
  [
    "the autopilot is on",
    { actions: [act({ type: "autopilot", on: true })], until: after(1) },
    "This exercise does not allow Autopilot.",
  ],
  [
    "it uses an action of another exercise",
    { actions: [host("compact", 1)], until: after(1) },
    "This exercise does not allow compacting a log.",
  ],
])("a run does not count if %s", (_, script, reason) => {
  expect(new Judge(NO_LEADER).follow(solve(NO_LEADER, script))).toEqual({
    type: "refused",
    reason,
  });
});

test("the conditions of a goal are ticked off one by one", () => {
  const one = new Judge(NO_LEADER);
  const shown = (run: Run): readonly string[] => {
    one.follow(run);
    return one.conditions.map(({ text, isMet }) => `${isMet ? "x" : "-"} ${text}`);
  };

  expect(shown(START)).toEqual([
    "- Still to do: leave the cluster without a leader. S1 leads.",
    "- Still to do: keep it that way for 10\u{a0}s.",
  ]);

  expect(shown({ ...SOLVED, until: START.until + seconds(4.05) })).toEqual([
    "x No server leads.",
    "- Still to do: keep it that way for 10\u{a0}s (4.0\u{a0}s so far).",
  ]);

  expect(shown(SOLVED)).toEqual(["x No server leads.", "x No leader for 10\u{a0}s."]);
});
