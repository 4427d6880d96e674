/** Exercise: a lease holds only as long as clocks run at the same speed. */

import { after, all, committed, host, leads, read, act, write } from "../lessons/index.ts";
import { type Operation, linearizabilityViolation } from "../simulation/index.ts";
import { briskCluster, ledByS1 } from "./clusters.ts";
import { type Exercise, type WorldCheck, reached } from "./exercise.ts";

/** A read is stale if no order of all that clients did explains its answer. */
function answeredStale(): WorldCheck {
  let checked = 0;
  let isStale = false;
  return (world, ended) => {
    if (ended.length > checked) {
      const pending = world.clients.flatMap((client) => client.pending ?? []);
      isStale = linearizabilityViolation([...ended, ...pending]) !== undefined;
      checked = ended.length;
    }
    if (isStale) return undefined;
    const last = ended.findLast(({ kind, returned }) => kind === "read" && returned !== undefined);
    return last === undefined ? "No client has read a value." : answerText(last);
  };
}

function answerText({ key, result }: Operation): string {
  return `A client got ${key} = ${result ?? "nothing"}, which was the newest value.`;
}

export const STALE_READ: Exercise = {
  id: "stale-read",
  title: "A stale read",
  task:
    "S1 answers reads at once, without asking the others, while its lease lasts. " +
    "Make it answer with an old value.",
  level: "hard",
  section: "8",
  setup: briskCluster(12, { readOnly: "lease", checkQuorum: true }),
  start: {
    actions: [...(ledByS1().actions ?? []), write(1, "x", "red", leads(1))],
    until: all(committed(2, 1, 2, 3, 4, 5), { type: "all-answered" }),
  },
  goal: reached(answeredStale),
  hints: [
    "The lease ends when S1 has heard no majority for an election timeout, by its own clock.",
    "Select S1, make its clock 10 times slower, and isolate it.",
    "When another server leads, write a new value of x there. Then read x at S1.",
  ],
  solution: {
    actions: [
      act({ type: "clock-speed", node: 1, speed: 100 }),
      host("isolate", 1),
      write(2, "x", "green", leads(2)),
      read(1, "x", all(committed(4, 2), { type: "all-answered" })),
    ],
    until: all({ type: "all-answered" }, after(1)),
  },
};
