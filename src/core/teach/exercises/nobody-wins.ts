/** Exercise: three groups, none of which is a majority. */

import { after, host, partition } from "../lessons/index.ts";
import { briskCluster, ledByS1, namesOf, remainingLeader, runs } from "./clusters.ts";
import type { Exercise } from "./exercise.ts";
import { lasting } from "./goal.ts";

export const NOBODY_WINS: Exercise = {
  id: "nobody-wins",
  title: "Five servers, no leader",
  task: "Let all five servers run for 10 s without a leader.",
  level: "medium",
  section: "5.2",
  setup: briskCluster(7),
  start: ledByS1(),
  goal: lasting(10, "No leader", (world) => {
    const down = world.hosts.filter((host) => !runs(host));
    if (down.length > 0) return `${namesOf(down)} ${down.length === 1 ? "does" : "do"} not run.`;
    return remainingLeader(world);
  }),
  hints: [
    "Cut the network into three groups: then none of them has a majority.",
    "S1 leads on until it hears of a later term. Which server can tell it?",
    "Put S1 and S2 into one group, S3 and S4 into another. Then let S2 time out.",
  ],
  solution: {
    actions: [partition([1, 2], [3, 4], [5]), host("time-out-now", 2)],
    until: after(12),
  },
};
