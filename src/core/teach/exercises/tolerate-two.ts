/** Exercise: more members, so that the cluster survives two failures. */

import { act, all, committed, host, write } from "../lessons/index.ts";
import { type LogIndex, lastIndex } from "../raft/index.ts";
import { briskCluster, leadersOf, ledByS1, namesOf, runs, votersIn } from "./clusters.ts";
import type { Exercise } from "./exercise.ts";
import { type WorldCheck, reached } from "./goal.ts";

const FAILURES = 2;

/** A write counts if it was not in the leader's log before two members were down. */
function writtenWithTwoDown(): WorldCheck {
  let logEnd: LogIndex | undefined;
  return (world) => {
    const leader = leadersOf(world).at(-1);
    const members = votersIn(leader);
    const down = world.hosts.filter((each) => members.includes(each.id) && !runs(each));
    if (leader === undefined) {
      return "There is no leader.";
    }
    if (down.length < FAILURES) {
      logEnd = undefined;
      const which = down.length === 0 ? "none of them is down" : `only ${namesOf(down)} is down`;
      return `The cluster has ${members.length} voters, and ${which}.`;
    }
    logEnd ??= lastIndex(leader.raft.log);
    const first = logEnd;
    const { log, commitIndex } = leader.raft;
    const isWritten = log.entries.some(
      ({ index, data }) => data.type === "normal" && index > first && index <= commitIndex,
    );
    return isWritten ? undefined : `${namesOf(down)} are down. No write was committed since.`;
  };
}

export const TOLERATE_TWO: Exercise = {
  id: "tolerate-two",
  title: "Two failures",
  task:
    "These three servers tolerate one failure. " +
    "Make it two: commit a write while two voters are down.",
  level: "medium",
  section: "6",
  setup: briskCluster(9, { voters: 3 }),
  start: ledByS1(3),
  goal: reached(writtenWithTwoDown),
  hints: [
    "A write needs a majority. Three of how many servers are one?",
    "Press “Add voter”, let time pass until the change is committed, and press it again.",
    "When the new servers have caught up, stop two followers and write a value.",
  ],
  solution: {
    actions: [
      act({ type: "add-voter" }),
      act({ type: "add-voter" }, committed(2, 1)),
      host("crash", 2, all({ type: "voters", node: 1, voters: [1, 2, 3, 4, 5] }, committed(3, 5))),
      host("crash", 3),
      write(1, "x", "1"),
    ],
    until: committed(4, 1),
  },
};
