/** Exercise: an election that a chosen server wins. */

import { host, leads } from "../lessons/index.ts";
import { briskCluster, leadersOf, leadingText, ledByS1 } from "./clusters.ts";
import type { Exercise } from "./exercise.ts";
import { reached } from "./goal.ts";

export const ANOTHER_LEADER: Exercise = {
  id: "another-leader",
  title: "Another leader",
  task: "S1 leads. Make S3 the leader.",
  level: "easy",
  section: "5.2",
  setup: briskCluster(1),
  start: ledByS1(),
  goal: reached(() => (world) => {
    const leaders = leadersOf(world);
    if (leaders.some(({ id }) => id === 3)) return undefined;
    return leaders.length === 0 ? "No server leads." : `${leadingText(world)}, not S3.`;
  }),
  hints: [
    "A server asks for votes when its election timer runs out.",
    "Select S3 and press “Time out now”. Then let time pass.",
  ],
  solution: { actions: [host("time-out-now", 3)], until: leads(3) },
};
