/** Exercises about replication: snapshots, uncommitted writes, and how many copies it takes. */
import { act, all, committed, host, leads, logTerms, write } from "../lessons/index.ts";
import { type LogEntry, type LogIndex, lastIndex } from "../raft/index.ts";
import { type Host, type World, parseCommand } from "../simulation/index.ts";
import { briskCluster, leadersOf, ledByS1, nameIn, namesOf, runs, votersIn } from "./clusters.ts";
import { type Exercise, type WorldCheck, reached } from "./exercise.ts";

/** A server also makes snapshots of its own: only those that were sent to it count. */
function installed(): WorldCheck {
  const sent = new Map<number, number>();
  return (world) => {
    for (const { message } of world.network.inFlight) {
      if (message.type === "install-snapshot") sent.set(message.to, message.snapshot.index);
    }
    for (const [node, index] of sent) {
      const receiver = world.hosts.find(({ id }) => id === node);
      if (receiver !== undefined && receiver.disk.snapshot.index >= index) return undefined;
    }
    const [last] = [...sent.keys()].slice(-1);
    return last === undefined
      ? missingIn(world)
      : `A snapshot was sent to ${nameIn(world, last)}, which does not have it yet.`;
  };
}

function missingIn(world: World): string {
  const leader = leadersOf(world).at(-1);
  if (leader === undefined) return "There is no leader.";
  const { index } = leader.disk.snapshot;
  if (index === 0) return `${leader.name} still has all entries of its log.`;
  return `${leader.name} has no entries up to ${index}, but no follower needs them.`;
}

/** A follower that needs entries which the leader has deleted. */
export const SEND_SNAPSHOT: Exercise = {
  id: "send-snapshot",
  title: "A snapshot for a follower",
  task: "Make the leader send its snapshot to a follower, and let it arrive.",
  level: "easy",
  section: "7",
  setup: briskCluster(4),
  start: ledByS1(),
  goal: reached(installed),
  hints: [
    "A leader sends entries as long as it has them. It deletes them when it compacts its log.",
    "Stop S5 and write a value at S1. Then compact the log of S1, and restart S5.",
  ],
  solution: {
    actions: [
      host("crash", 5),
      write(1, "x", "1"),
      host("compact", 1, committed(2, 1)),
      host("restart", 5),
    ],
    until: all({ type: "snapshot", node: 5, index: 2 }),
  },
};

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

/** An entry that is not committed may be replaced. */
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

/** More members, so that the cluster survives two failures. */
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
