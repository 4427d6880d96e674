import { expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { advance, createWorld, seconds, setupOf, worldAfter } from "../index.ts";
import { isCutOff } from "./cut-off.ts";

it("doesn't call an old leader cut off if it is with a majority of the newest voters", () => {
  let world = createWorld(setupOf({ voters: 4, holdsTimers: true }));
  world = worldAfter(world, { type: "time-out-now", node: 1 }).world;
  world = advance(world, seconds(1)).world;

  world = worldAfter(world, {
    type: "partition",
    groups: [
      [1, 2],
      [3, 4],
    ],
  }).world;

  const leader = requireValue(world.hosts[0], "a host");
  const { role, membership } = leader.raft;
  expect(role).toBe("leader");
  expect(isCutOff(leader, membership, world)).toBe(true);
  expect(isCutOff(leader, { ...membership, voters: [1, 2, 3] }, world)).toBe(false);
});
