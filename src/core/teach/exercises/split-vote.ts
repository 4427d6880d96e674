/** Exercise: several candidates, and not enough votes for any of them. */

import { act, after, host } from "../lessons/index.ts";
import { NOBODY, majorityOf } from "../raft/index.ts";
import type { World } from "../simulation/index.ts";
import { briskCluster, ledByS1, nameIn, votersIn } from "./clusters.ts";
import type { Exercise } from "./exercise.ts";
import { reached } from "./goal.ts";

/** A vote is on disk before it is sent, and can't be taken back. */
function missingForSplit(world: World): string | undefined {
  const { hosts } = world;
  const term = Math.max(...hosts.map(({ disk }) => disk.term));
  const voters = votersIn(hosts[0]);
  const votes = new Map<number, number>();
  let toCome = 0;
  for (const { id, disk } of hosts) {
    if (!voters.includes(id)) continue;
    if (disk.term < term || disk.vote === NOBODY) toCome++;
    else votes.set(disk.vote, (votes.get(disk.vote) ?? 0) + 1);
  }
  const [best = NOBODY, most = 0] = [...votes].toSorted(([, a], [, b]) => b - a)[0] ?? [];
  const needed = majorityOf(voters.length);
  if (most >= needed) return `${nameIn(world, best)} has a majority of the votes in term ${term}.`;
  if (votes.size > 1 && most + toCome < needed) return undefined;
  return `${nameIn(world, best)} can still win term ${term}: it has ${most} of ${needed} votes.`;
}

export const SPLIT_VOTE: Exercise = {
  id: "split-vote",
  title: "A split vote",
  task: "Split the votes of a term, so that no candidate can win it any more.",
  level: "medium",
  section: "5.2",
  setup: briskCluster(6),
  start: ledByS1(),
  goal: reached(() => missingForSplit),
  hints: [
    "Each server has one vote in a term, and a candidate votes for itself.",
    "Stop S1. Then press “Synchronise timers”: all others ask for votes at once.",
  ],
  solution: {
    actions: [host("crash", 1), act({ type: "align-timers" })],
    until: after(5),
  },
};
