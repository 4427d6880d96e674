/** Exercises that reproduce Figures 7 and 8 of the Raft paper. */
import {
  act,
  after,
  all,
  host,
  leads,
  logEnd,
  logTerms,
  partition,
  role,
  termsOf,
  write,
} from "../lessons/index.ts";
import { type LogEntry, majorityOf, termAt } from "../raft/index.ts";
import type { World } from "../simulation/index.ts";
import { namesOf, patientCluster } from "./clusters.ts";
import { type Exercise, type WorldCheck, reached } from "./exercise.ts";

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

/** The leader's log and follower (e) of Figure 7. */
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

/** Figure 8, where an entry from an older term is on a majority and still lost. */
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
