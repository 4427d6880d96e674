import { expect, test } from "vitest";
import { decode } from "#viewer/core/protocol/index.ts";
import { demoSetup, worldWithLeader } from "./cluster-setup.ts";
import { demoReporting } from "./simulated-demo.ts";
import { createSimulationMessages } from "./simulation-exporter.ts";

test("timers are sent in real time, whatever the demo's speed", () => {
  const world = worldWithLeader(demoSetup({ nodes: 3, seed: 1, chaos: false }));
  const timersAt = (speed: number, by: number) => {
    const messages = createSimulationMessages(world, { speed, ...demoReporting(world) });
    const [first] = decode(messages.initialState(world, 0));
    const nodes = first?.ok === true && first.value.type === "state" ? first.value.nodes : [];
    return nodes.flatMap(({ electionTimer: timer }) =>
      timer ? [timer.timeoutMs / by, timer.leftMs / by] : [],
    );
  };

  expect(timersAt(4, 1)).toHaveLength(4);
  expect(timersAt(4, 1)).toEqual(timersAt(1, 4));
});
