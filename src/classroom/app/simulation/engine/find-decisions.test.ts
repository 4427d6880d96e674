/** Back and Next reach every decision of a run, and leave the run as it is. */
import { expect, test } from "vitest";
import { decisionOf, isDecision } from "#classroom/core/figure-2/index.ts";
import {
  type Run,
  nameOfHost,
  replay,
  seconds,
  setupOf,
} from "#classroom/core/simulation/index.ts";
import { randomRun } from "#classroom/core/simulation/search/random-run.ts";
import type { DecisionPlace } from "../../simulation-view.ts";
import { findDecisions } from "./find-decisions.ts";
import { RunHistory } from "./run-history.ts";

function played({ setup, actions, until }: Run): RunHistory {
  const history = new RunHistory(setup, actions, until);
  history.forward(until, Infinity);
  return history;
}

test.each([1, 2, 3])("both ways visit each decision of random run %i once", (seed) => {
  const { run } = randomRun(seed, 150, { invariants: [] });
  const titles: string[] = [];

  replay(run, {
    onFact(fact, world) {
      if (fact.type === "stepped" && isDecision(fact)) {
        titles.push(decisionOf(fact, (id) => nameOfHost(world, id)).title);
      }
    },
  });

  const history = played(run);
  const { world } = history;

  const walk = (first: DecisionPlace | undefined, way: "previous" | "next") => {
    const seen: (string | undefined)[] = [];
    let place = first;
    while (place !== undefined && place.at <= run.until) {
      const near = findDecisions(history, place);
      seen.push(near.shown?.title);
      place = near[way];
    }
    return seen;
  };

  expect(titles.length).toBeGreaterThan(10);
  expect(walk(findDecisions(history, { at: 0 }).next, "next")).toEqual(titles);

  // The run may end on a message that changes nothing, which is shown but is no decision.
  const end = findDecisions(history, { at: run.until });
  expect(walk(end.count > 0 ? end.shown : end.previous, "previous")).toEqual(titles.toReversed());
  expect(history.world).toBe(world);
});

const QUIET: Run = {
  setup: setupOf({ pace: "classroom", holdsTimers: true }),
  actions: [
    { at: 0, action: { type: "time-out-now", node: 1 } },
    { at: seconds(1_200), action: { type: "time-out-now", node: 2 } },
  ],
  until: seconds(1_200),
};

test("a long stretch of heartbeats is skipped in both directions", () => {
  const history = played(QUIET);
  expect(history.world.steps).toBeGreaterThan(4_000);
  const { previous } = findDecisions(history, { at: QUIET.until });
  expect(previous?.at).toBeLessThan(seconds(20));
  expect(findDecisions(history, { at: seconds(20) }).next?.at).toBe(QUIET.until);
});

test("a single step to an idle heartbeat or its reply shows its handler", () => {
  const history = played({ ...QUIET, until: seconds(30) });
  const results = Array.from({ length: 10 }, () => {
    history.step();
    const { shown } = findDecisions(history, { at: history.world.now });
    return shown?.at === history.world.now ? shown.result : undefined;
  });
  expect(results).toContain("Reply: success = true, term = 1.");
  expect(results).toContain("commitIndex stays 1.");
});

test("the links of 0.7.0 open the same decisions", () => {
  const history = played(randomRun(1, 150, { invariants: [] }).run);
  const titles = [99_684, 409_492, 493_000, 996_868].map(
    (at) => findDecisions(history, { at, place: 1 }).shown?.title,
  );

  expect(titles).toEqual([
    "node-1 got node-2’s RequestVote",
    "node-3 got node-2’s RequestVote reply",
    "node-1 timed out",
    "node-3 got node-2’s RequestVote",
  ]);
});
