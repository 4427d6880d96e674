import { describe, expect, it } from "vitest";
import type { RaftVariant } from "../../raft/index.ts";
import {
  type World,
  worldAfter,
  advance,
  createTrace,
  createWorld,
  hostOf,
  leaderOf,
  nextEventAt,
  seconds,
  setupOf,
  stepOne,
} from "../index.ts";

const BUSY = setupOf({
  seed: 11,
  loss: 30,
  duplication: 30,
  reordering: 60,
  snapshotEvery: 8,
  clients: { count: 2, pause: seconds(0.2) },
  autopilot: { every: seconds(2), longestOutage: seconds(2) },
});

/** The hash of everything that happens in this many seconds. */
function traceOf(seed: number, span: number, rules: RaftVariant = "paper"): string {
  const trace = createTrace();
  const { onFact } = trace;
  advance(createWorld({ ...BUSY, seed, rules }), seconds(span), { onFact });
  return trace.hash();
}

/** Plain data, as it would come back from a recording. */
function copyOf(world: World): World {
  return JSON.parse(JSON.stringify(world)) as World;
}

describe("a world", () => {
  it("soon has a leader that all nodes follow", () => {
    const { world } = advance(createWorld(setupOf({ seed: 3 })), seconds(2));
    const leader = leaderOf(world);
    expect(leader).toBeDefined();
    expect(new Set(world.hosts.map(({ raft }) => raft.leader))).toEqual(new Set([leader?.id]));
    expect(new Set(world.hosts.map(({ machine }) => machine.applied))).toEqual(new Set([1]));
  });

  it("runs with one voter, and with 101 nodes", () => {
    const one = advance(createWorld(setupOf({ voters: 1 })), seconds(1)).world;
    expect(leaderOf(one)?.id).toBe(1);
    const many = advance(createWorld(setupOf({ voters: 15, learners: 86 })), seconds(2)).world;
    expect(many.hosts).toHaveLength(101);
    expect(many.hosts.filter(({ machine }) => machine.applied === 1)).toHaveLength(101);
    expect(leaderOf(many)?.id).toBeLessThanOrEqual(15);
  });

  it("is the same for the same seed, in every JavaScript engine", () => {
    // Fixed values: Node and Chromium must both produce them. Links depend on them.
    expect(traceOf(1, 10, "etcd")).toBe(
      "acf255cf952ca1d9a63172ee3e3dc423cef2f49230570357afd54b0ea776ea5a",
    );
    expect(traceOf(1, 10, "hybrid")).toBe(
      "67539b226bba231d33323b4cbd9ae46b9a1fdd54e7e997b9484831402ca82d7f",
    );
    expect(traceOf(1, 3)).toBe(traceOf(1, 3));
    expect(traceOf(2, 3)).not.toBe(traceOf(1, 3));
  });

  it("does not depend on the steps in which its time advances", () => {
    const whole = advance(createWorld(BUSY), seconds(5));
    let world = createWorld(BUSY);
    for (let at = 0; at <= seconds(5); at += 7_001) world = advance(world, at).world;
    world = advance(world, seconds(5)).world;
    expect(world).toEqual(whole.world);

    let single = createWorld(BUSY);
    while (nextEventAt(single) <= seconds(5)) single = stepOne(single).world;
    expect(single.steps).toBe(whole.steps);
    expect({ ...single, now: seconds(5) }).toEqual(whole.world);
  });

  it("continues from JSON as if nothing had happened", () => {
    const half = advance(createWorld(BUSY), seconds(4)).world;
    const whole = advance(half, seconds(8)).world;
    expect(copyOf(advance(copyOf(half), seconds(8)).world)).toEqual(copyOf(whole));
  });

  it("is never changed by later events, so any moment can be forked", () => {
    const past = advance(createWorld(BUSY), seconds(4)).world;
    const before = copyOf(past);
    const future = advance(past, seconds(8)).world;
    const other = advance(worldAfter(past, { type: "big-outage" }).world, seconds(8)).world;
    expect(copyOf(past)).toEqual(before);
    expect(other.hosts.every(({ status }) => status === "stopped")).toBe(true);
    expect(copyOf(other)).not.toEqual(copyOf(future));
    expect(copyOf(advance(past, seconds(8)).world)).toEqual(copyOf(future));
  });

  it("stops after a number of events, at the time of the last one", () => {
    const { world, steps } = advance(createWorld(BUSY), seconds(60), { maxSteps: 500 });
    expect(steps).toBe(500);
    expect(world.steps).toBe(500);
    expect(world.now).toBeLessThan(seconds(60));
  });

  it("is the same with and without a listener", () => {
    const silent = advance(createWorld(BUSY), seconds(3)).world;
    const observed = advance(createWorld(BUSY), seconds(3), { onFact: () => {} }).world;
    expect(observed).toEqual(silent);
  });

  it("only advances its clock when nothing is due", () => {
    let world = createWorld(setupOf({ voters: 3 }));
    world = worldAfter(world, { type: "big-outage" }).world;
    const after = advance(world, seconds(10));
    expect(after.steps).toBe(0);
    expect(after.world.now).toBe(seconds(10));
    expect(stepOne(world).steps).toBe(0);
  });

  it("compacts logs, and sends a snapshot to a node that fell behind", () => {
    const setup = setupOf({ seed: 4, snapshotEvery: 5, clients: { count: 2, pause: 20_000 } });
    let world = advance(createWorld(setup), seconds(1)).world;
    const leader = leaderOf(world)?.id ?? 0;
    const node = leader === 1 ? 2 : 1;
    world = worldAfter(world, { type: "crash", node }).world;
    world = advance(world, seconds(4)).world;
    world = worldAfter(world, { type: "restart", node }).world;
    const restored: number[] = [];

    world = advance(world, seconds(6), {
      onFact: (fact) => {
        if (fact.type === "restored") restored.push(fact.host);
      },
    }).world;

    expect(restored).toContain(node);
    const behind =
      (leaderOf(world)?.machine.applied ?? 0) - (hostOf(world, node)?.machine.applied ?? 0);
    expect(behind).toBeLessThan(10);
  });
});
