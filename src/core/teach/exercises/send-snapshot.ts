/** Exercise: a follower that needs entries which the leader has deleted. */

import { all, committed, host, write } from "../lessons/index.ts";
import type { World } from "../simulation/index.ts";
import { briskCluster, leadersOf, ledByS1, nameIn } from "./clusters.ts";
import type { Exercise } from "./exercise.ts";
import { type WorldCheck, reached } from "./goal.ts";

/** Snapshots can also be made by the server itself, so that only those count that were sent. */
function installed(): WorldCheck {
  const sent = new Map<number, number>();
  return (world) => {
    for (const { message } of world.network.inFlight) {
      if (message.type === "install-snapshot") sent.set(message.to, message.snapshot.index);
    }
    for (const [node, index] of sent) {
      const receiver = world.hosts.find(({ id }) => id === node);
      if (receiver !== undefined && receiver.disk.snapshot.index >= index) return undefined;
    }
    const [last] = [...sent.keys()].slice(-1);
    return last === undefined
      ? missingIn(world)
      : `A snapshot was sent to ${nameIn(world, last)}, which does not have it yet.`;
  };
}

function missingIn(world: World): string {
  const leader = leadersOf(world).at(-1);
  if (leader === undefined) return "There is no leader.";
  const { index } = leader.disk.snapshot;
  if (index === 0) return `${leader.name} still has all entries of its log.`;
  return `${leader.name} has no entries up to ${index}, but no follower needs them.`;
}

export const SEND_SNAPSHOT: Exercise = {
  id: "send-snapshot",
  title: "A snapshot for a follower",
  task: "Make the leader send its snapshot to a follower, and let it arrive.",
  level: "easy",
  section: "7",
  setup: briskCluster(4),
  start: ledByS1(),
  goal: reached(installed),
  hints: [
    "A leader sends entries as long as it has them. It deletes them when it compacts its log.",
    "Stop S5 and write a value at S1. Then compact the log of S1, and restart S5.",
  ],
  solution: {
    actions: [
      host("crash", 5),
      write(1, "x", "1"),
      host("compact", 1, committed(2, 1)),
      host("restart", 5),
    ],
    until: all({ type: "snapshot", node: 5, index: 2 }),
  },
};
