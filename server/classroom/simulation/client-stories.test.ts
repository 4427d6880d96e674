/** The four stories about clients, told with the demo's buttons and half a minute between presses. */
import { describe, expect, it } from "vitest";
import {
  type Action,
  advance,
  leaderOf,
  seconds,
  worldAfter,
} from "#classroom/core/simulation/index.ts";
import { type DemoCommand, decode } from "#viewer/core/protocol/index.ts";
import { DemoDirector } from "../../demo/demo-director.ts";
import { demoSetup, worldWithLeader } from "./cluster-setup.ts";
import { demoReporting, demoSchedule, simulatedStage } from "./simulated-demo.ts";
import { createSimulationMessages } from "./simulation-exporter.ts";

const SEEDS = 2;

/** The script has written x = 1. */
function startLecture(nodes: number, seed: number) {
  let world = worldWithLeader(demoSetup({ nodes, seed, chaos: false }));
  const perform = (actions: readonly Action[]): void => {
    for (const action of actions) world = worldAfter(world, action).world;
    world = advance(world, world.now + seconds(30)).world;
  };

  const controls = new DemoDirector().controlsFor(simulatedStage({ world: () => world, perform }));
  const [first] = demoSchedule(world.now);
  perform(first!.actions(world));

  /** What a viewer gets who comes now. */
  const greeting = (options: object = demoReporting(world)) => {
    const messages = createSimulationMessages(world, { speed: 1, ...options });
    const [state] = decode(messages.initialState(world, 0));
    return state?.ok === true && state.value.type === "state" ? state.value.nodes : [];
  };

  return {
    greeting,
    press: (command: DemoCommand) =>
      expect(controls.perform(command)).toMatchObject({ isDone: true }),
    leader: () => `node-${leaderOf(world)?.id}`,
    request: (id: number) =>
      greeting()
        .flatMap(({ requests = [] }) => requests)
        .find((each) => each.id === id),
    values: () => [...new Set(greeting().flatMap(({ raft }) => raft?.stored ?? []))].toSorted(),
  };
}

const CLUSTERS = [3, 5, 9].flatMap((nodes) =>
  Array.from({ length: SEEDS }, (_, index) => [nodes, index + 1] as const),
);

describe.each(CLUSTERS)("with %i members and seed %i", (nodes, seed) => {
  it("a write without an answer is lost", () => {
    const { press, request, values } = startLecture(nodes, seed);
    press({ action: "split-and-write" });
    expect(request(2)).toMatchObject({ answer: "none", outcome: "uncommitted" });
    press({ action: "heal" });
    expect(request(2)).toMatchObject({ answer: "none", obstacle: "no-majority", outcome: "lost" });
    expect(values()).toEqual(["x = 1"]);
  });

  it("a local read is stale while a proper one waits", () => {
    const { press, request, values, leader } = startLecture(nodes, seed);
    const member = leader();
    press({ action: "split" });
    press({ action: "write", member: leader() });
    press({ action: "local-read", member });
    press({ action: "read", member });
    expect(request(3)).toMatchObject({ answer: "ok", value: "1", outcome: "stale", latest: "2" });
    expect(request(4)).toMatchObject({ answer: "none", obstacle: "no-majority" });
    press({ action: "write", member: leader() });
    expect(values()).toEqual(["x = 1", "x = 3"]);
  });

  it.each([
    ["retry", "skipped", "x = 3"],
    ["retry-as-new", "repeated", "x = 2"],
  ] as const)("a write commits after all, and its %s is %s", (action, outcome, stored) => {
    const { press, request, values } = startLecture(nodes, seed);
    press({ action: "crash-and-write" });
    expect(request(2)).toMatchObject({ answer: "none", outcome: "uncommitted" });
    press({ action: "restart" });
    expect(request(2)).toMatchObject({ answer: "none", outcome: "committed" });
    press({ action: "write" });
    press({ action, request: 2 });
    expect(request(4)).toMatchObject({ answer: "ok", retryOf: 2, value: "2", outcome });
    expect(values()).toEqual([stored]);
  });
});

it("marks only the script's writes as background", () => {
  const { press, request } = startLecture(3, 1);
  press({ action: "write" });
  expect([request(1)?.background, request(2)?.background]).toEqual([true, undefined]);
});

it("sends no requests or values outside the demo", () => {
  const nodes = startLecture(3, 1).greeting({});
  expect(nodes).toHaveLength(3);
  expect(JSON.stringify(nodes)).not.toMatch(/requests|stored/);
});
