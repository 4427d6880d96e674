import { describe, expect, test } from "vitest";
import { shortOrLong } from "#tests/support/core/long.ts";
import { INVARIANTS } from "../../invariants/index.ts";
import { FAULTS } from "../../raft/index.ts";
import { decodeRun, encodeRun } from "../run/run-text.ts";
import { SCRIPTS, hunt, simplifyRun, violationIn } from "./hunt.ts";
import { randomRun } from "./random-run.ts";
import { playScript } from "./play-script.ts";

const BUDGET = { seeds: 60, steps: 2_500 };
/** Allows for slow machines. */
const TIMEOUT_MS = 120_000;

const RULES = ["paper", "etcd"] as const;

test.each(RULES.flatMap((rules) => FAULTS.map((fault) => ({ ...fault, rules, fault }))))(
  "by the rules of $rules, $id violates $violates in a run that can be replayed",
  ({ rules, fault }) => {
    const found = hunt(fault, BUDGET, rules);
    expect(found?.violation.invariant).toBe(fault.violates);
    if (found === undefined) return;
    const again = violationIn(
      found.run,
      INVARIANTS.filter((known) => known === fault.violates),
    );
    expect(again).toEqual(found.violation);
  },
  TIMEOUT_MS,
);

describe.each(RULES)("by the rules of %s", (rules) => {
  test.each(SCRIPTS)("the script of $faults violates nothing without it", (script) => {
    expect(playScript(script, rules, undefined, INVARIANTS).violation).toBeUndefined();
  });
});

test.each(RULES)(
  "by the rules of %s, real Raft passes in the worlds in which the faults are found",
  (rules) => {
    for (let seed = 1; seed <= shortOrLong(8, BUDGET.seeds); seed++) {
      const { run, violation, steps } = randomRun(seed, BUDGET.steps, { rules });
      expect(violation, `seed ${seed}`).toBeUndefined();
      // A world without activity would prove nothing.
      expect(steps, `seed ${seed}`).toBe(BUDGET.steps);
      expect(run.actions.length, `seed ${seed}`).toBeGreaterThan(0);
    }
  },
  TIMEOUT_MS,
);

test(
  "a run is simplified to the actions that it needs, and survives encoding",
  () => {
    const fault = FAULTS.find(({ id }) => id === "forgets-term");
    const found = fault && hunt(fault, BUDGET, "etcd");
    if (found === undefined) throw new Error("There is nothing to simplify.");
    const { run } = simplifyRun(found, 300);
    expect(run.actions.length).toBeLessThan(found.run.actions.length / 4);
    expect(violationIn(run, ["ElectionSafety"])?.invariant).toBe("ElectionSafety");
    expect(decodeRun(encodeRun(run))).toEqual({ ok: true, value: run });
  },
  TIMEOUT_MS,
);
