/** Election timers are held, released and changed while a world runs. */
import { expect, test } from "vitest";
import { RAFT_RULES } from "../../raft/index.ts";
import {
  type Action,
  type World,
  worldAfter,
  advance,
  createWorld,
  leaderOf,
  seconds,
  setupOf,
} from "../index.ts";

function after(world: World, action: Action, wait = 2): World {
  return advance(worldAfter(world, action).world, world.now + seconds(wait)).world;
}

test.each(RAFT_RULES)("by the rules of %s, held timers run out only by hand", (rules) => {
  let world = createWorld(setupOf({ rules, preVote: true, checkQuorum: true }));
  world = after(world, { type: "hold-timers", on: true });

  for (const node of [1, 2]) {
    expect(leaderOf(world)).toBeUndefined();
    world = after(world, { type: "time-out-now", node });
    expect(leaderOf(world)?.id).toBe(node);
    world = after(after(world, { type: "crash", node }), { type: "restart", node });
  }

  const release = { type: "hold-timers", on: false } as const;
  expect(after(world, release, 0.1).hosts.every(({ raft }) => raft.role === "follower")).toBe(true);
  expect(leaderOf(after(world, release))).toBeDefined();
});

test("a new timeout applies to running timers, and lasts at least one tick", () => {
  const start = createWorld(setupOf());
  const slow = after(start, { type: "election-timeout", timeout: seconds(10) });
  expect(slow.hosts.every(({ dueAt }) => dueAt >= seconds(10) && dueAt < seconds(20))).toBe(true);
  expect(leaderOf(after(slow, { type: "election-timeout", timeout: 200_000 }))).toBeDefined();
  expect(worldAfter(start, { type: "election-timeout", timeout: 999 }).refusal).toBe(
    "The election timeout must be at least 1 ms.",
  );
  expect(worldAfter(start, { type: "election-timeout", timeout: 1_000 }).refusal).toBeUndefined();
});

test("a timeout that is shorter than a heartbeat deposes one leader after another", () => {
  const calm = advance(createWorld(setupOf({ pace: "pfsd" })), seconds(20)).world;
  const hasty = after(calm, { type: "election-timeout", timeout: 500_000 }, 20);
  expect(hasty.commits?.length).toBeGreaterThan(5);
});

test("a longer timeout does not prolong a lease", () => {
  const start = createWorld(setupOf({ readOnly: "timed-lease", checkQuorum: true }));
  let world = after(start, { type: "time-out-now", node: 1 });
  world = after(world, { type: "isolate", node: 1 }, 0);
  world = after(world, { type: "election-timeout", timeout: seconds(10) });
  const facts: string[] = [];
  const onFact = ({ type }: { type: string }): void => void facts.push(type);
  world = worldAfter(world, { type: "read", node: 1, key: "x" }, onFact).world;
  expect(leaderOf(advance(world, world.now + seconds(1), { onFact }).world)?.id).toBe(1);
  expect(facts).not.toContain("returned");
});
