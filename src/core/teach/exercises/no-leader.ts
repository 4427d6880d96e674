/** Exercise: without a majority, nobody can be elected. */

import { after, host } from "../lessons/index.ts";
import { briskCluster, ledByS1, remainingLeader } from "./clusters.ts";
import type { Exercise } from "./exercise.ts";
import { lasting } from "./goal.ts";

export const NO_LEADER: Exercise = {
  id: "no-leader",
  title: "No leader",
  task: "Make this cluster lose its leader and elect none for 10 s.",
  level: "easy",
  section: "5.2",
  setup: briskCluster(2),
  start: ledByS1(),
  goal: lasting(10, "No leader", remainingLeader),
  hints: [
    "A candidate needs votes from a majority: three of five.",
    "Stop S1 and two other servers.",
  ],
  solution: {
    actions: [host("crash", 1), host("crash", 2), host("crash", 3)],
    until: after(10),
  },
};
