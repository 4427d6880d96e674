/** Exercise: an entry that is not committed may be replaced. */

import { host, leads, logTerms, write } from "../lessons/index.ts";
import type { LogEntry } from "../raft/index.ts";
import { type Host, type World, parseCommand } from "../simulation/index.ts";
import { briskCluster, ledByS1, namesOf } from "./clusters.ts";
import type { Exercise } from "./exercise.ts";
import { type WorldCheck, reached } from "./goal.ts";

function has({ disk }: Host, { index, term }: LogEntry): boolean {
  return disk.entries.some((entry) => entry.index === index && entry.term === term);
}

function textOf({ data }: LogEntry): string {
  const command = data.type === "normal" ? parseCommand(data.value) : undefined;
  return command === undefined ? "The write" : `${command.key} = ${command.value}`;
}

function committedIn({ hosts }: World): number {
  return Math.max(...hosts.map(({ raft }) => raft.commitIndex));
}

/** Follows the writes of clients from the first log that they are in. */
function replaced(): WorldCheck {
  const writes = new Map<string, LogEntry>();
  return (world) => {
    for (const { disk } of world.hosts) {
      for (const entry of disk.entries) {
        if (entry.data.type === "normal") writes.set(`${entry.index}/${entry.term}`, entry);
      }
    }
    const seen = [...writes.values()];
    const isLost = (entry: LogEntry): boolean => !world.hosts.some((host) => has(host, entry));
    // A snapshot holds what is committed, in place of the entries.
    if (seen.some((entry) => isLost(entry) && !isInSnapshot(world, entry))) return undefined;
    const open = seen.findLast(({ index }) => index > committedIn(world));
    if (open !== undefined) {
      const holders = world.hosts.filter((host) => has(host, open));
      return `${textOf(open)} is not committed, and still in the log of ${namesOf(holders)}.`;
    }
    const last = seen.at(-1);
    if (last === undefined) return "No client has written anything.";
    const holders = world.hosts.filter((host) => has(host, last));
    return `${textOf(last)} is still in the log of ${namesOf(holders)}.`;
  };
}

function isInSnapshot({ hosts }: World, { index }: LogEntry): boolean {
  return hosts.some(({ disk }) => disk.snapshot.index >= index);
}

export const LOST_WRITE: Exercise = {
  id: "lost-write",
  title: "A write that is lost",
  task: "Get a client’s write into a log, and lose it again: in the end, no log has it.",
  level: "medium",
  section: "5.3",
  setup: briskCluster(5),
  start: ledByS1(),
  goal: reached(replaced),
  hints: [
    "Only committed entries are safe. Followers replace entries that the leader does not have.",
    "Isolate S1 and write a value there. Wait until another server leads, then reconnect S1.",
  ],
  solution: {
    actions: [
      host("isolate", 1),
      write(1, "x", "blue"),
      host("time-out-now", 3),
      host("reconnect", 1, leads(3)),
    ],
    until: logTerms(1, 1, 2),
  },
};
