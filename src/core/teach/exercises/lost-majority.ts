/** Exercise: Figure 8, where an entry from an older term is on a majority and still lost. */

import {
  act,
  after,
  all,
  host,
  leads,
  logTerms,
  partition,
  role,
  termsOf,
} from "../lessons/index.ts";
import { type LogEntry, majorityOf, termAt } from "../raft/index.ts";
import type { World } from "../simulation/index.ts";
import { namesOf, patientCluster } from "./clusters.ts";
import type { Exercise } from "./exercise.ts";
import { type WorldCheck, reached } from "./goal.ts";

/** The entries that are in most logs now, without those that are committed. */
function openOnMajority({ hosts }: World): readonly LogEntry[] {
  const committed = Math.max(...hosts.map(({ raft }) => raft.commitIndex));
  const copies = new Map<string, LogEntry[]>();
  for (const { disk } of hosts) {
    for (const entry of disk.entries.slice(Math.max(0, committed - disk.snapshot.index))) {
      const key = `${entry.index}/${entry.term}`;
      copies.set(key, [...(copies.get(key) ?? []), entry]);
    }
  }
  const needed = majorityOf(hosts.length);
  return [...copies.values()].flatMap((same) => (same.length < needed ? [] : same.slice(0, 1)));
}

function isCommitted({ hosts }: World, index: number, term: number): boolean {
  return hosts.some(({ raft }) => raft.commitIndex >= index && termAt(raft.log, index) === term);
}

function lost(): WorldCheck {
  const seen = new Map<string, LogEntry>();
  return (world) => {
    for (const entry of openOnMajority(world)) seen.set(`${entry.index}/${entry.term}`, entry);
    const isReplaced = ({ index, term }: LogEntry): boolean =>
      world.hosts.some(({ raft }) => raft.commitIndex >= index && termAt(raft.log, index) !== term);
    const entries = [...seen.values()];
    if (entries.some(isReplaced)) return undefined;
    const open = entries.find(({ index, term }) => !isCommitted(world, index, term));
    if (open === undefined) return "Each entry on a majority of the servers is committed.";
    const { index, term } = open;
    const holders = world.hosts.filter((each) => termsOf(each)[index - 1] === term);
    const entry = `Entry ${index} from term ${term}`;
    return holders.length < majorityOf(world.hosts.length)
      ? `${entry} was on a majority. No other is committed in its place yet.`
      : `${entry} is on ${namesOf(holders)}. It is not replaced yet.`;
  };
}

export const LOST_MAJORITY: Exercise = {
  id: "lost-majority",
  title: "On a majority, and lost",
  task: "Get an entry onto a majority of the servers, and lose it.",
  level: "hard",
  section: "5.4.2",
  setup: patientCluster(4, { entriesPerMessage: 1 }),
  // Figure 8 (b), with S5 down as well.
  start: {
    actions: [
      host("time-out-now", 3),
      host("time-out-now", 1, all(...[1, 2, 3, 4, 5].map((node) => logTerms(node, 1)))),
      { ...partition([1, 2], [3, 4, 5]), when: leads(1, 2) },
      host("crash", 1, logTerms(2, 1, 2)),
      host("time-out-now", 5),
      host("isolate", 5, leads(5, 3)),
      host("crash", 5, logTerms(5, 1, 3)),
      act({ type: "heal" }),
    ],
    until: all(logTerms(3, 1), logTerms(4, 1), after(3)),
  },
  goal: reached(lost),
  hints: [
    "Figure 8 shows how. S1 and S5 are down, as after part (b).",
    "Restart S1 and let it lead term 4. Stop it as soon as S3 has the entry from term 2.",
    "Then restart S5 and let it lead term 5. Slow time down, or go message by message.",
  ],
  solution: {
    actions: [
      host("restart", 1),
      host("time-out-now", 1),
      host("time-out-now", 1, role(1, "candidate", 3)),
      host("crash", 1, logTerms(3, 1, 2)),
      host("restart", 5),
      host("time-out-now", 5),
      host("time-out-now", 5, role(5, "candidate", 4)),
    ],
    until: all(leads(5, 5), logTerms(3, 1, 3, 5), { type: "committed", node: 5, index: 3 }),
  },
};
