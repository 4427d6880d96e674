import { describe, expect, it } from "vitest";
import { FAULTS } from "../../raft/index.ts";
import {
  type WorldFact,
  type World,
  worldAfter,
  advance,
  createWorld,
  hostOf,
  leaderOf,
  milliseconds,
  nextEventAt,
  seconds,
  setupOf,
  stepOne,
} from "../index.ts";

const SETUP = setupOf({ seed: 5, voters: 3 });

/** Runs until a node waits for its disk, and returns that node. */
function untilWriting(start: World): { world: World; node: number } {
  let world = start;
  for (let steps = 0; steps < 10_000; steps++) {
    const writing = world.hosts.find((host) => host.pendingWrite !== undefined);
    if (writing !== undefined) return { world, node: writing.id };
    world = stepOne(world).world;
  }
  throw new Error("nobody writes");
}

function factsOf(world: World, until: number): readonly WorldFact[] {
  const facts: WorldFact[] = [];
  advance(world, until, { onFact: (fact) => facts.push(fact) });
  return facts;
}

describe("a process", () => {
  it("sends no message before the disk has the data behind it", () => {
    const { world, node } = untilWriting(createWorld(SETUP));
    const doneAt = hostOf(world, node)?.pendingWrite?.doneAt ?? 0;
    expect(doneAt).toBe(world.now + SETUP.pace.diskLatency);
    const facts = factsOf(world, doneAt).filter((fact) =>
      fact.type === "sent" ? fact.packet.message.from === node : fact.type === "wrote",
    );
    expect(facts[0]?.type).toBe("wrote");
    expect(facts.filter(({ type }) => type === "sent").every(({ at }) => at >= doneAt)).toBe(true);
  });

  it("loses data in a crash that was not on disk yet", () => {
    const { world, node } = untilWriting(createWorld(SETUP));
    const before = hostOf(world, node)?.disk;
    const crashed = worldAfter(world, { type: "crash", node }).world;
    expect(hostOf(crashed, node)?.disk).toEqual(before);
    const restarted = hostOf(worldAfter(crashed, { type: "restart", node }).world, node);
    expect(restarted?.raft.term).toBe(before?.term);
    expect(restarted?.raft.role).toBe("follower");
  });

  it("keeps data in a crash that was on disk, even if its messages were never sent", () => {
    const { world, node } = untilWriting(createWorld(SETUP));
    const writing = hostOf(world, node)?.pendingWrite;
    const later = advance(world, writing?.onDiskAt ?? 0).world;
    expect(hostOf(later, node)?.pendingWrite).toBeDefined();
    const facts: WorldFact[] = [];
    const crashed = worldAfter(later, { type: "crash", node }, (fact) => facts.push(fact)).world;
    expect(hostOf(crashed, node)?.disk.term).toBe(writing?.write.term);
    expect(facts.map(({ type }) => type)).toEqual(["wrote", "status", "acted"]);
    expect(crashed.network.inFlight.some(({ message }) => message.from === node)).toBe(false);
  });

  it("processes its inputs one by one, and those that arrive during a write after it", () => {
    const { world, node } = untilWriting(createWorld(SETUP));
    const written = worldAfter(world, { type: "write", node, key: "x", value: "1" }).world;
    expect(hostOf(written, node)?.inbox).toHaveLength(1);
    const doneAt = hostOf(world, node)?.pendingWrite?.doneAt ?? 0;
    const stepped = factsOf(written, doneAt).filter(({ type }) => type === "stepped");
    expect(stepped.map((fact) => (fact.type === "stepped" ? fact.input.type : ""))).toContain(
      "propose",
    );
  });

  it("freezes while it is paused, and then notices the time that has passed", () => {
    let { world } = advance(createWorld(SETUP), seconds(1));
    const leader = leaderOf(world)?.id ?? 0;
    world = worldAfter(world, { type: "pause", node: leader }).world;
    world = advance(world, seconds(3)).world;
    const paused = hostOf(world, leader);
    expect(paused?.status).toBe("paused");
    expect(paused?.inbox.length).toBeGreaterThan(0);
    expect(leaderOf(world)?.id).not.toBe(leader);
    world = worldAfter(world, { type: "resume", node: leader }).world;
    world = advance(world, seconds(4)).world;
    expect(hostOf(world, leader)?.raft.role).toBe("follower");
    expect(hostOf(world, leader)?.inbox).toHaveLength(0);
  });

  it("drops inputs when its inbox is full", () => {
    let world = createWorld(setupOf({ seed: 5, voters: 3, clients: { count: 20, pause: 1_000 } }));
    world = worldAfter(world, { type: "pause", node: 2 }).world;
    const facts = factsOf(world, seconds(6));
    const lost = facts.filter((fact) => fact.type === "lost" && fact.reason === "overflow");
    expect(lost.length).toBeGreaterThan(0);
    expect(hostOf(advance(world, seconds(6)).world, 2)?.inbox).toHaveLength(500);
  });

  it("is marked as wiped after it has lost its disk", () => {
    let { world } = advance(createWorld(SETUP), seconds(1));
    world = worldAfter(world, { type: "wipe-disk", node: 2 }).world;
    expect(hostOf(world, 2)).toMatchObject({ status: "stopped", wiped: true });
    expect(hostOf(world, 2)?.disk).toMatchObject({ term: 0, entries: [] });
    // The leader relies on entries that it once acknowledged. The next one will check its log.
    world = worldAfter(world, { type: "restart", node: 2 }).world;
    world = worldAfter(world, { type: "crash", node: leaderOf(world)?.id ?? 0 }).world;
    world = advance(world, seconds(3)).world;
    expect(hostOf(world, 2)?.machine.applied).toBe(2);
  });

  it("times out sooner when its clock runs fast", () => {
    const timeoutAt = (speed: number): number => {
      let world = createWorld(setupOf({ seed: 5, voters: 3 }));
      world = worldAfter(world, { type: "clock-speed", node: 1, speed }).world;
      return hostOf(world, 1)?.dueAt ?? 0;
    };
    expect(timeoutAt(2_000)).toBe(timeoutAt(1_000) / 2);
    expect(timeoutAt(500)).toBe(timeoutAt(1_000) * 2);
  });

  it("gets other election timeouts with each start", () => {
    let world = createWorld(SETUP);
    const timeouts = new Set<number>();
    for (let start = 0; start < 5; start++) {
      timeouts.add(hostOf(world, 1)?.raft.electionTimeout ?? 0);
      world = worldAfter(world, { type: "crash", node: 1 }).world;
      world = worldAfter(world, { type: "restart", node: 1 }).world;
    }
    expect(timeouts.size).toBeGreaterThan(2);
  });

  it(
    "crashes without throwing when a broken rule makes the algorithm fail",
    { tags: "long" },
    () => {
      for (const [index, { id }] of FAULTS.entries()) {
        const setup = setupOf({
          seed: index,
          broken: [id],
          loss: 100,
          snapshotEvery: 5,
          clients: { count: 3, pause: milliseconds(20) },
          autopilot: { every: seconds(1), longestOutage: seconds(1) },
        });

        const { world } = advance(createWorld(setup), seconds(3));
        expect(nextEventAt(world)).toBeGreaterThan(seconds(3));
      }
    },
  );
});
