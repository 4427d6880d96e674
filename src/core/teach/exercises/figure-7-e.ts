/** Exercise: the leader's log and follower (e) of Figure 7. */

import { after, all, host, leads, logEnd, logTerms, termsOf, write } from "../lessons/index.ts";
import type { World } from "../simulation/index.ts";
import { patientCluster } from "./clusters.ts";
import type { Exercise } from "./exercise.ts";
import { reached } from "./goal.ts";

const EVERYBODY = [1, 2, 3, 4, 5];
const LEADER_LOG = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
const LOG_E = [1, 1, 1, 4, 4, 4, 4];

function missingInLogs({ hosts }: World): string | undefined {
  const has = (log: readonly number[]): boolean =>
    hosts.some((each) => termsOf(each).join() === log.join());
  const missing = [LEADER_LOG, LOG_E].filter((log) => !has(log));
  if (missing.length === 0) return undefined;
  return `No log is ${missing.map((log) => log.join(" ")).join(", and none is ")}.`;
}

export const FIGURE_7_E: Exercise = {
  id: "figure-7-e",
  title: "Figure 7 (e)",
  task:
    `Produce the logs of Figure 7 (e): one server has entries from terms ${LOG_E.join(" ")}, ` +
    `another ${LEADER_LOG.join(" ")}.`,
  level: "hard",
  section: "5.3",
  setup: patientCluster(10),
  // S5 misses an entry and asks for votes in terms 2 and 3, which nobody gives.
  start: {
    actions: [
      host("time-out-now", 1),
      write(1, "x", "1", leads(1)),
      host("crash", 5, all(...EVERYBODY.map((node) => logTerms(node, 1, 1)))),
      write(1, "x", "2"),
      host("crash", 1, all(...[1, 2, 3, 4].map((node) => logTerms(node, 1, 1, 1)))),
      host("restart", 5),
      host("time-out-now", 5),
      host("restart", 1, after(4)),
      host("time-out-now", 5),
    ],
    until: after(4),
  },
  goal: reached(() => missingInLogs),
  hints: [
    "All servers are in term 3, and each new leader begins its term with an entry of its own.",
    "Let S4 lead term 4 and write one value for all. Isolate it, and write two more there.",
    "Then let S1 lead term 5 and write one value, and S2 lead term 6 and write two.",
  ],
  solution: {
    actions: [
      host("time-out-now", 4),
      write(4, "x", "3", leads(4)),
      host("isolate", 4, all(...[1, 2, 3].map((node) => logTerms(node, 1, 1, 1, 4, 4)))),
      write(4, "x", "4"),
      write(4, "x", "5"),
      host("time-out-now", 1),
      write(1, "x", "6", leads(1)),
      host("time-out-now", 2, logEnd(7, 1, 2, 3)),
      write(2, "x", "7", leads(2)),
      write(2, "x", "8"),
    ],
    until: logEnd(10, 2),
  },
};
