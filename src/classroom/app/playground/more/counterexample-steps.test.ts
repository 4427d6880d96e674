import { expect, test } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { FAULTS } from "#classroom/core/raft/index.ts";
import { replay, violationIn } from "#classroom/core/simulation/index.ts";
import { HUNT_LIMITS, huntViolation } from "../../simulation/engine/jobs.ts";
import { nextStep } from "./counterexample-steps.ts";

test.each(FAULTS)("the counterexample of $id can be watched", (fault) => {
  const found = huntViolation(fault, () => {}, { ...HUNT_LIMITS, seeds: 0 });
  const { run, steps, violation, earlierViolation } = requireValue(found, "a scripted run");
  expect(violation.invariant).toBe(fault.violates);
  expect(violationIn({ ...run, setup: { ...run.setup, broken: [] } })).toBeUndefined();
  for (const { id, name } of replay(run).world.hosts) expect(name).toBe(`S${id}`);

  for (const { sentence } of [violation, earlierViolation ?? violation]) {
    expect(sentence).toMatch(/^[A-Z]/);
    expect(sentence).not.toMatch(/node-|\d\.\d+ \w+=|=\d|request-vote|append-entries|but that/);
  }

  let now = 0;
  for (let step = nextStep(steps, now); step; step = nextStep(steps, now)) {
    const realMs = (step.until - now) / step.speed;
    expect(realMs).toBeGreaterThan(900);
    expect(realMs).toBeLessThan(2_500);
    now = step.until;
  }

  expect(steps.length).toBeGreaterThan(2);
  expect(now * 1_000).toBeGreaterThan(violation.at ?? Infinity);
});
