/** What the playground lists and draws when several things happen at one instant. */
import { expect, test } from "vitest";
import {
  type Action,
  advance,
  createWorld,
  seconds,
  setupOf,
  worldAfter,
} from "#classroom/core/simulation/index.ts";
import { Narrator } from "./narrator.ts";
import { simulationState } from "./simulation-state.ts";

/** Performs the actions at one instant while S1 leads, and lets a second pass. */
function play(...actions: readonly Action[]) {
  let world = createWorld(setupOf({ names: ["S1", "S2", "S3"], voters: 3, holdsTimers: true }));
  world = advance(worldAfter(world, { type: "time-out-now", node: 1 }).world, seconds(1)).world;
  const { onFact, explanations } = new Narrator();
  for (const action of actions) world = worldAfter(world, action, onFact).world;
  world = advance(world, seconds(2), { onFact }).world;
  return { explanations, state: simulationState(world) };
}

test("a leader's removal is asked for, made and committed before it steps down", () => {
  const { explanations } = play({ type: "remove-node", node: 1 });
  expect(explanations.map(({ text }) => text)).toEqual([
    "The leader was asked to remove S1",
    "S1 changed the members",
    "Entry 2 (membership) is committed",
    "S1 stepped down",
    "S1 left the cluster",
  ]);
});

test("a crashed server shows only the entries on its disk, and the sentence says why", () => {
  const { explanations, state } = play(
    { type: "write", node: 1, key: "x", value: "A" },
    { type: "crash", node: 1 },
  );
  expect(state.nodes[0]?.log.map(({ index }) => index)).toEqual([1]);
  expect(explanations.find(({ kind }) => kind === "stopped")?.why).toBe(
    "it lost entry 2, which had not reached its disk",
  );
});
