import { expect, it } from "vitest";
import { lastIndex, lastTerm } from "../../raft/index.ts";
import type { Action } from "../inputs/action.ts";
import { advance } from "../run/advance.ts";
import { createWorld } from "../world/create.ts";
import { type Run, replay } from "../run/run.ts";
import { setupOf } from "../inputs/setup.ts";
import { milliseconds, seconds } from "../inputs/time.ts";
import { hostOf } from "../world/world.ts";
import { PropertyMonitor } from "./monitor.ts";
import { SCRIPT_PACE } from "./play-script.ts";
import { violationIn } from "./hunt.ts";

function runOf(voters: number, until: number, scenes: readonly (readonly [number, Action])[]): Run {
  return {
    setup: setupOf({ voters, pace: SCRIPT_PACE }),
    actions: scenes.map(([at, action]) => ({ at: milliseconds(at), action })),
    until: milliseconds(until),
  };
}

it("excuses violations after a disk was lost, and says why", () => {
  const run = runOf(3, 400, [
    [0, { type: "time-out-now", node: 1 }],
    [100, { type: "isolate", node: 3 }],
    [110, { type: "write", node: 1, key: "x", value: "lost" }],
    [200, { type: "wipe-disk", node: 2 }],
    [210, { type: "isolate", node: 1 }],
    [220, { type: "restart", node: 2 }],
    [230, { type: "reconnect", node: 3 }],
    [240, { type: "time-out-now", node: 3 }],
    [270, { type: "time-out-now", node: 3 }],
  ]);

  expect(violationIn(run)).toMatchObject({
    invariant: "LeaderCompleteness",
    nodes: [1, 3],
    excuse:
      "node-2 lost the disk, with votes and entries that others count on: " +
      "Raft does not promise to survive that.",
  });
});

it("finds no violation in real Raft, whenever it starts to observe", () => {
  const autopilot = { every: seconds(1), longestOutage: seconds(1) };
  for (const seed of [1, 2, 3, 4]) {
    const setup = setupOf({ seed, pace: "paper", autopilot, loss: 50 });
    for (const from of [300, 1_111, 2_345, 4_000, 6_007]) {
      const { world } = advance(createWorld(setup), milliseconds(from));
      const monitor = new PropertyMonitor(world);
      advance(world, world.now + milliseconds(700), { onFact: monitor.onFact });
      expect(monitor.violation).toBeUndefined();
    }
  }
});

it("ignores a step whose write was prevented by a crash", () => {
  const run: Run = {
    ...runOf(1, 900, [
      [0, { type: "time-out-now", node: 1 }],
      [100, { type: "write", node: 1, key: "x", value: "not written" }],
      [101, { type: "crash", node: 1 }],
      [102, { type: "restart", node: 1 }],
      [200, { type: "time-out-now", node: 1 }],
      [300, { type: "write", node: 1, key: "x", value: "written" }],
    ]),
    setup: setupOf({ voters: 1, pace: { ...SCRIPT_PACE, diskLatency: milliseconds(50) } }),
  };

  expect(violationIn(run)).toBeUndefined();
});

/**
 * Node 1 has an entry of term 2 that no other node has. Node 5 commits a hundred entries of term 1
 * through one of term 3, and node 4 learns of it after it has received only the first message.
 */
it("accepts the case in which MoreUpToDateCorrect as published does not hold", () => {
  const writes = Array.from({ length: 100 }, (_, index): readonly [number, Action] => {
    return [110, { type: "write", node: 5, key: "x", value: `${index}` }];
  });

  const run = runOf(5, 1_301, [
    [0, { type: "time-out-now", node: 5 }],
    [100, { type: "isolate", node: 5 }],
    ...writes,
    [200, { type: "time-out-now", node: 1 }],
    [225, { type: "isolate", node: 1 }],
    [230, { type: "crash", node: 5 }],
    [235, { type: "restart", node: 5 }],
    [236, { type: "reconnect", node: 5 }],
    [240, { type: "time-out-now", node: 5 }],
    [270, { type: "time-out-now", node: 5 }],
    [335, { type: "cut", from: 5, to: 4 }],
    [400, { type: "reconnect", node: 4 }],
  ]);

  const monitor = new PropertyMonitor(createWorld(run.setup));
  const { world } = replay(run, { onFact: monitor.onFact });
  const candidate = hostOf(world, 1)!.raft;
  const voter = hostOf(world, 4)!.raft;

  // The candidate's log is more up-to-date, but lacks entries that the voter has committed.
  expect([lastTerm(candidate.log), lastIndex(candidate.log)]).toEqual([2, 2]);
  expect([lastTerm(voter.log), voter.commitIndex]).toEqual([1, 65]);

  // The voter's log ends before the entry that committed them, so this is not a violation.
  expect(monitor.violationAtEnd(run, world)).toBeUndefined();
});
