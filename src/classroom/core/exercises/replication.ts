/** Exercises about replication: snapshots, uncommitted writes, majorities and stale reads. */
import { all, answered, committed, leads, write } from "../lessons/index.ts";
import { type LogEntry, votersOf } from "../raft/index.ts";
import {
  EMPTY_MACHINE,
  type Operation,
  type World,
  applyEntry,
  clientRequestsOf,
  hostOf,
  leaderOf,
  nameOfHost,
  parseCommand,
  storedValue,
} from "../simulation/index.ts";
import { briskCluster, isMajority, leadingHosts, ledByS1, hostNames, runs } from "./clusters.ts";
import { type Exercise, type WorldCheck, met, reached, toDo } from "./exercise.ts";

/**
 * Checks that a follower installs the leader's snapshot. Such a snapshot reaches beyond what the
 * follower has applied, unlike one that it takes itself.
 */
function installed(): WorldCheck {
  let before: World | undefined;
  let sentTo: string | undefined;

  return (world) => {
    const packet = world.network.inFlight.find(
      ({ message }) => message.type === "install-snapshot",
    );
    if (packet !== undefined) sentTo = nameOfHost(world, packet.message.to);

    const receiver = world.hosts.find(({ id, disk }) => {
      const earlier = before && hostOf(before, id);
      return earlier !== undefined && disk.snapshot.index > earlier.machine.applied;
    });

    before = world;
    const name = receiver?.name ?? sentTo;
    const install = "let the follower install it";
    if (name === undefined) {
      return [toDo("make the leader send its snapshot", missingIn(world)), toDo(install)];
    }

    const missing = `A snapshot was sent to ${name}, which does not have it yet.`;
    return [
      met(`The leader sent InstallSnapshot to ${name}.`),
      receiver ? met(`${name} installed the snapshot.`) : toDo(install, missing),
    ];
  };
}

function missingIn(world: World): string {
  const leader = leaderOf(world);
  if (leader === undefined) return "There is no leader.";
  const { index } = leader.disk.snapshot;
  if (index === 0) return `${leader.name} still has all entries of its log.`;
  return `${leader.name} has no entries up to ${index}, but no follower needs them.`;
}

/** A follower that needs entries which the leader has deleted. */
export const SEND_SNAPSHOT: Exercise = {
  id: "send-snapshot",
  title: "A snapshot for a follower",
  task: "Make the leader send its snapshot to a follower, and let the follower install it.",
  level: "easy",
  section: "7",
  setup: briskCluster(4),
  start: ledByS1(),
  alsoAllows: ["compact", "add-voter", "add-learner"],
  goal: reached(installed),
  hints: [
    "A leader sends entries as long as it has them. It deletes them when it compacts its log.",
    "Crash S5 and write a value at S1. Once it is committed, compact S1’s log and restart S5.",
  ],
};

/** The clients' commands in these entries. A retried command may appear more than once. */
function writesIn(entries: readonly LogEntry[]): readonly string[] {
  return entries.flatMap(({ data }) => (data.type === "normal" ? [data.value] : []));
}

function textOf(written: string): string {
  const command = parseCommand(written);
  return command === undefined ? "The write" : `${command.key} = ${command.value}`;
}

/** Checks for a client's write that was in a log, and then vanished without being committed. */
function replaced(): WorldCheck {
  const seen = new Set<string>();
  return ({ hosts }, { committed }) => {
    const logged = new Set(hosts.flatMap(({ disk }) => writesIn(disk.entries)));
    for (const each of logged) seen.add(each);

    // A committed write is never lost: if no log has it, a snapshot does.
    const safe = new Set(writesIn(committed));
    const open = [...seen].filter((each) => !safe.has(each));
    const lost = open.find((each) => !logged.has(each));
    const shown = lost ?? open.at(-1) ?? [...seen].at(-1);
    const first = "get a write into a log without committing it";
    const then = "get it overwritten";
    if (shown === undefined) return [toDo(first, "No client has written anything."), toDo(then)];

    const text = textOf(shown);
    if (lost !== undefined) return [met(`${text} was in a log.`), met("No log has it any more.")];

    const holders = hostNames(hosts.filter(({ disk }) => writesIn(disk.entries).includes(shown)));
    if (open.length === 0) {
      const where = logged.has(shown) ? `the log of ${holders}` : "a snapshot";
      return [toDo(first, `${text} is still in ${where}.`), toDo(then)];
    }

    return [
      met(`${text} is in the log of ${holders}, and not committed.`),
      toDo(then, `${text} is not committed, and still in the log of ${holders}.`),
    ];
  };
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
  alsoAllows: [],
  goal: reached(replaced),
  hints: [
    "Only committed entries are safe. Followers replace entries that the leader does not have.",
    "Cut off S1 and write a value there. Wait until another server leads, then reconnect S1.",
  ],
};

const FAILURES = 2;

/**
 * Checks that a write is committed while two voters are down. A cluster of three doesn't count,
 * although it can commit with replies that were sent before the crashes.
 */
function writtenWithTwoDown(): WorldCheck {
  let known: number | undefined;
  return (world, { committed }) => {
    const isWritten = writesIn(committed.slice(known ?? committed.length)).length > 0;
    known = committed.length;
    const leader = isWritten
      ? world.hosts.find(({ raft }) => raft.commitIndex >= committed.length)
      : leaderOf(world);
    const voters = leader === undefined ? [] : votersOf(leader.raft.membership);
    const down = world.hosts.filter((each) => voters.includes(each.id) && !runs(each));
    const isUp = leader && isMajority(leader.raft.membership, world.hosts.filter(runs));
    const areDown = down.length >= FAILURES;
    const which = down.length === 0 ? "none of them is down" : `only ${hostNames(down)} is down`;
    let missing = areDown
      ? `${hostNames(down)} are down. No write was committed since.`
      : `The cluster has ${voters.length} voters, and ${which}.`;
    if (leader === undefined) missing = "There is no leader.";

    return [
      voters.length > 2 * FAILURES || (areDown && isUp)
        ? met(`The cluster has ${voters.length} voters.`)
        : toDo("have a leader with enough voters to survive two failures", missing),
      areDown ? met(`${hostNames(down)} are down.`) : toDo("crash two voters", missing),
      isWritten && areDown
        ? met("The others committed a write.")
        : toDo("commit a write while they are down", missing),
    ];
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
  alsoAllows: ["add-voter", "add-learner", "remove-node"],
  goal: reached(writtenWithTwoDown),
  hints: [
    "A write needs a majority. Three of how many servers are one?",
    "Under “More”, press “Add voter”. When the change is committed, press it again.",
    "When the new servers have caught up, crash two followers and write a value.",
  ],
};

/** Checks for a stale read: its answer was never the committed value while the client waited. */
function answeredStale(): WorldCheck {
  /** The state machine after each committed entry, by index. */
  const states = [EMPTY_MACHINE];
  /** The commit index at which each operation began. */
  const began = new Map<string, number>();
  const keyOf = ({ client, sequence }: Operation): string => `${client}.${sequence}`;
  let checked = 0;
  let last: Operation | undefined;

  return (world, { ended, committed }) => {
    const before = states.length - 1;
    for (const entry of committed.slice(before)) {
      states.push(applyEntry(states.at(-1) ?? EMPTY_MACHINE, entry));
    }

    for (const { pending } of world.clients) {
      if (pending && !began.has(keyOf(pending))) began.set(keyOf(pending), before);
    }

    const reads = ended.slice(checked).filter((one) => one.kind === "read" && "returned" in one);
    checked = ended.length;

    const stale = reads.find((one) =>
      states
        .slice(began.get(keyOf(one)) ?? before)
        .every((at) => storedValue(at, one.key) !== one.result),
    );

    last = stale ?? reads.at(-1) ?? last;
    const got = last && `A client got ${last.key} = ${last.result ?? "nothing"}`;
    const hasReadLocally = clientRequestsOf(world).some(
      ({ request }) => request.kind === "local-read",
    );
    const unread = hasReadLocally ? "A local read doesn’t count." : "No client has read a value.";
    const missing = got ? `${got}, which was the newest value.` : unread;
    const isWriteAfter = (applied: number): boolean =>
      committed.slice(applied).some(({ data }) => data.type === "normal");
    const latest = committed.at(-1)?.term ?? 0;
    const isBehind = leadingHosts(world).some(
      ({ raft, machine }) => raft.term < latest && isWriteAfter(machine.applied),
    );

    return [
      stale || isBehind
        ? met("A new leader has committed a write that the old leader does not know of.")
        : toDo("let a new leader commit a write while the old one still leads", missing),
      stale
        ? met(`${got}, an old value.`)
        : toDo("read the old value under the old leader’s lease", missing),
    ];
  };
}

export const STALE_READ: Exercise = {
  id: "stale-read",
  title: "A stale read",
  task:
    "S1 answers reads at once, without asking the others, while its lease lasts. " +
    "Make it answer with an old value.",
  level: "hard",
  section: "8",
  setup: briskCluster(12, { readOnly: "timed-lease", checkQuorum: true }),
  start: {
    actions: [...(ledByS1().actions ?? []), write(1, "x", "red", leads(1))],
    until: all(committed(2, 1, 2, 3, 4, 5), answered),
  },
  alsoAllows: ["clock-speed"],
  goal: reached(answeredStale),
  hints: [
    "By S1’s own clock, the lease ends an election timeout after it sent the last heartbeats " +
      "that a majority answered.",
    "Under “More”, set the clock of S1 to 10 times slower. Then cut S1 off.",
    "When another server leads, write a new value of x there. Then quickly read x at S1. " +
      "A local read doesn’t use the lease, so it doesn’t count.",
  ],
};
