/** Exercises that reproduce Figures 7 and 8 of the Raft paper. */
import {
  act,
  after,
  all,
  host,
  leads,
  logTerms,
  partition,
  termsOf,
  write,
} from "../lessons/index.ts";
import { type LogEntry, type RaftNode, entryAt } from "../raft/index.ts";
import type { World } from "../simulation/index.ts";
import { isMajority, leadingHosts, hostNames, patientCluster } from "./clusters.ts";
import {
  type GoalCondition,
  type Exercise,
  type WorldCheck,
  met,
  reached,
  toDo,
} from "./exercise.ts";

const EVERYBODY = [1, 2, 3, 4, 5];
const LEADER_LOG = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
const LOG_E = [1, 1, 1, 4, 4, 4, 4];

function bothLogs({ hosts }: World): readonly GoalCondition[] {
  const logs = [LEADER_LOG, LOG_E].map((log) => {
    const terms = log.join(" ");
    return { terms, holder: hosts.find((each) => termsOf(each).join(" ") === terms) };
  });
  const absent = logs.flatMap(({ terms, holder }) => (holder ? [] : [terms]));
  const missing = `No log is ${absent.join(", and none is ")}.`;
  return logs.map(({ terms, holder }) =>
    holder ? met(`The log of ${holder.name} is ${terms}.`) : toDo(`get a log ${terms}`, missing),
  );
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
  alsoAllows: [],
  goal: reached(() => bothLogs),
  hints: [
    "All servers are in term 3, and each new leader begins its term with an entry of its own.",
    "Let S4 lead term 4 and write one value for all. Cut it off, and write two more there.",
    "Then let S1 lead term 5 and write one value, and S2 lead term 6 and write two.",
  ],
};

function lost(): WorldCheck {
  /** The entries that have been on a majority, until they are committed. */
  const seen = new Map<string, LogEntry>();
  /** The leader of the highest term so far: its configuration says who the voters are. */
  let leader: RaftNode | undefined;

  return (world, { committed }) => {
    const { hosts } = world;
    for (const { raft } of leadingHosts(world)) if (raft.term >= (leader?.term ?? 0)) leader = raft;
    const members = (leader ?? hosts[0]?.raft)?.membership;
    const servers = hosts.filter(({ status }) => status !== "removed");
    const holdersOf = ({ index, term }: LogEntry) =>
      servers.filter(({ disk }) => entryAt(disk, index)?.term === term);
    const isOnMostVoters = (entry: LogEntry): boolean =>
      members !== undefined && isMajority(members, holdersOf(entry));
    for (const entry of servers.flatMap(({ disk }) => disk.entries)) {
      const key = `${entry.index}/${entry.term}`;
      if (committed[entry.index - 1]?.term === entry.term) {
        seen.delete(key);
      } else if (isOnMostVoters(entry)) {
        seen.set(key, entry);
      }
    }

    const open = [...seen.values()];
    const entry = open.find(({ index }) => index <= committed.length) ?? open[0];
    const replace = "get another entry committed in its place";
    if (entry === undefined) {
      const missing = "Each entry on a majority of the servers is committed.";
      return [toDo("get an entry onto a majority without committing it", missing), toDo(replace)];
    }

    const name = `Entry ${entry.index} from term ${entry.term}`;
    const holders = holdersOf(entry);
    const isOnMajority = isOnMostVoters(entry);
    const missing = isOnMajority
      ? `${name} is on ${hostNames(holders)}. It is not replaced yet.`
      : `${name} was on a majority. No other is committed in its place yet.`;
    const other = committed[entry.index - 1];

    return [
      met(
        `${name} ${isOnMajority ? `is on a majority: ${hostNames(holders)}` : "was on a majority"}.`,
      ),
      other
        ? met(`An entry from term ${other.term} is committed in its place.`)
        : toDo(replace, missing),
    ];
  };
}

/** Figure 8, where an entry from an older term is on a majority and still lost. */
export const LOST_ON_A_MAJORITY: Exercise = {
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
  alsoAllows: [],
  goal: reached(lost),
  hints: [
    "Figure 8 shows how. S1 and S5 are down, as after part (b).",
    "Restart S1 and let it lead term 4. Crash it as soon as S3 has the entry from term 2.",
    "Then restart S5 and let it lead term 5. Slow time down, or go message by message.",
  ],
};
