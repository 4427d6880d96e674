/** Exercise: an old leader that has not heard of the new one. */

import { after, all, host, leads, partition } from "../lessons/index.ts";
import { briskCluster, leadersOf, leadingText, ledByS1 } from "./clusters.ts";
import type { Exercise } from "./exercise.ts";
import { lasting } from "./goal.ts";

export const TWO_LEADERS: Exercise = {
  id: "two-leaders",
  title: "Two leaders",
  task: "Let two servers lead at the same time, for 5 s.",
  level: "easy",
  section: "5.1",
  setup: briskCluster(3),
  start: ledByS1(),
  goal: lasting(5, "Two leaders", (world) => {
    const { length } = leadersOf(world);
    if (length > 1) return undefined;
    return length === 0 ? "No server leads." : `Only ${leadingText(world)}.`;
  }),
  hints: [
    "Each term has at most one leader. But a leader leads on until it hears of a later term.",
    "Cut the network: S1 and S2 on one side, the other three on the other.",
  ],
  solution: {
    actions: [partition([1, 2], [3, 4, 5]), host("time-out-now", 3)],
    until: all(leads(3), after(8)),
  },
};
