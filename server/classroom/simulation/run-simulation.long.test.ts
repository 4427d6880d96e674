import { describe, expect, it } from "vitest";
import { createTrace, nextEventAt, replay } from "#classroom/core/simulation/index.ts";
import { type SimulationResult, runSimulation } from "../../commands/sim.ts";
import { faultySetup } from "./cluster-setup.ts";

const OPTIONS = { nodes: 5, seed: 1, chaos: true };
const going = new AbortController().signal;

describe("a simulation without a page", () => {
  it("is the same for the same seed, and another for another", async () => {
    const hashOf = async (seed: number): Promise<string | undefined> =>
      (await runSimulation(faultySetup({ ...OPTIONS, seed }, []), 2_000, going))?.hash;
    const first = await hashOf(7);
    expect(first).toMatch(/^[0-9a-f]{64}$/);
    expect(await hashOf(7)).toBe(first);
    expect(await hashOf(8)).not.toBe(first);
  });

  it("has so many events, in which sound Raft holds what it promises", async () => {
    const simulated = await runSimulation(faultySetup(OPTIONS, []), 3_000, going);
    expect(simulated?.steps).toBe(3_000);
    expect(simulated?.violation).toBeUndefined();
    // It was a rough time: several leaders were needed.
    const terms = simulated?.world.hosts.map(({ raft }) => raft.term) ?? [];
    expect(Math.max(...terms)).toBeGreaterThan(2);
  });

  it("ends where a property falls, and falls at the same event again", async () => {
    const setup = faultySetup(OPTIONS, ["votes-twice"]);
    const fallen = (await runSimulation(setup, 20_000, going)) as SimulationResult;
    expect(fallen.violation?.invariant).toBe("ElectionSafety");
    const again = await runSimulation(setup, fallen.steps, going);
    expect(again).toMatchObject({ steps: fallen.steps, hash: fallen.hash });
    expect(again?.violation).toEqual(fallen.violation);
    const before = await runSimulation(setup, fallen.steps - 1, going);
    expect(before?.violation).toBeUndefined();
  });

  it("plays its last moment to the end", async () => {
    const setup = faultySetup({ nodes: 7, seed: 9, chaos: true }, []);
    const { steps, world } = (await runSimulation(setup, 3_000, going)) as SimulationResult;
    // Here two events happen at one time.
    expect(steps).toBe(3_001);
    expect(nextEventAt(world)).toBeGreaterThan(world.now);
  });

  it.each([
    ["goes well", { nodes: 5, seed: 3, broken: [] }],
    ["ends between events of one time", { nodes: 7, seed: 9, broken: [] }],
    ["ends where a property falls", { nodes: 5, seed: 3, broken: ["votes-twice" as const] }],
  ])("has the hash of a replay where it %s", async (_, { nodes, seed, broken }) => {
    const setup = faultySetup({ nodes, seed, chaos: true }, broken);
    const { run, steps, hash } = (await runSimulation(setup, 3_000, going)) as SimulationResult;
    const trace = createTrace();
    expect(replay(run, { onFact: trace.onFact }).steps).toBe(steps);
    expect(trace.hash()).toBe(hash);
  });

  it("switches on what a broken rule needs", () => {
    expect(faultySetup(OPTIONS, ["lease-never-ends"])).toMatchObject({
      readOnly: "lease",
      checkQuorum: true,
    });
  });

  it("stops when it is asked to", async () => {
    const stopping = new AbortController();
    const running = runSimulation(faultySetup(OPTIONS, []), 10_000_000, stopping.signal);
    stopping.abort();
    expect(await running).toBeUndefined();
  });
});
