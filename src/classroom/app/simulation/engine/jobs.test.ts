import { expect, test } from "vitest";
import { FAULTS, type FaultId } from "#classroom/core/raft/index.ts";
import { violationIn } from "#classroom/core/simulation/index.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { HUNT_LIMITS, huntViolation } from "./jobs.ts";
import type { HuntProgress } from "../../simulation-view.ts";

const RANDOM_ONLY = { ...HUNT_LIMITS, scripts: [] };

function searched(id: FaultId, limits = HUNT_LIMITS) {
  const fault = requireValue(
    FAULTS.find((one) => one.id === id),
    "the fault is known",
  );
  const steps: HuntProgress[] = [];
  return { fault, steps, found: huntViolation(fault, (step) => steps.push(step), limits) };
}

test("a scripted run is found at once", () => {
  const { found, steps, fault } = searched("keeps-leading", { ...HUNT_LIMITS, replays: 0 });
  expect(found?.violation.invariant).toBe(fault.violates);
  expect(found?.earlierViolation).toBeUndefined();
  expect(steps.length).toBeLessThan(HUNT_LIMITS.seeds);
});

test("a random run is simplified, and still violates the same property", { tags: "long" }, () => {
  const long = searched("skips-consistency-check", { ...RANDOM_ONLY, replays: 0 }).found;
  const { found, steps } = searched("skips-consistency-check", { ...RANDOM_ONLY, replays: 60 });
  expect(steps.at(-1)?.tried).toBeGreaterThan(0);
  expect(found?.run.actions.length).toBeLessThan((long?.run.actions.length ?? 0) / 2);
  expect(steps.at(-1)?.isShortening).toBe(true);
  expect(found && violationIn(found.run)?.invariant).toBe("LogMatching");
});

test("a run is simplified even if another property is violated earlier", { tags: "long" }, () => {
  const long = searched("counts-sent", { ...RANDOM_ONLY, replays: 0 }).found;
  const { found } = searched("counts-sent", { ...RANDOM_ONLY, replays: 40 });
  expect(found?.run.actions.length).toBeLessThan(long?.run.actions.length ?? 0);
  expect(found && violationIn(found.run)).toEqual(found?.earlierViolation);
  expect(found?.earlierViolation?.invariant).toBe("QuorumLog");
  expect(found?.earlierViolation?.at).toBeLessThan(found?.violation.at ?? 0);
  expect(found && violationIn(found.run, ["LeaderCompleteness"])).toEqual(found?.violation);
});

test("a search without a result ends after the given number of worlds", () => {
  const { found, steps } = searched("forgets-term", {
    scripts: [],
    seeds: 2,
    steps: 50,
    replays: 0,
  });
  expect(found).toBeUndefined();
  expect(steps.at(-1)).toEqual({ tried: 2, of: 2, isShortening: false });
});
