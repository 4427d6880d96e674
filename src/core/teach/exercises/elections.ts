/** Exercises about elections. */
import { act, after, all, host, leads, partition, role } from "../lessons/index.ts";
import { NOBODY, majorityOf } from "../raft/index.ts";
import type { World } from "../simulation/index.ts";
import {
  briskCluster,
  leadersOf,
  leadingText,
  ledByS1,
  nameIn,
  namesOf,
  remainingLeader,
  runs,
  votersIn,
} from "./clusters.ts";
import { type Exercise, type WorldCheck, lasting, reached } from "./exercise.ts";

/** An election that a chosen server wins. */
export const ANOTHER_LEADER: Exercise = {
  id: "another-leader",
  title: "Another leader",
  task: "S1 leads. Make S3 the leader.",
  level: "easy",
  section: "5.2",
  setup: briskCluster(1),
  start: ledByS1(),
  goal: reached(() => (world) => {
    const leaders = leadersOf(world);
    if (leaders.some(({ id }) => id === 3)) return undefined;
    return leaders.length === 0 ? "No server leads." : `${leadingText(world)}, not S3.`;
  }),
  hints: [
    "A server asks for votes when its election timer runs out.",
    "Select S3 and press “Time out now”. Then let time pass.",
  ],
  solution: { actions: [host("time-out-now", 3)], until: leads(3) },
};

/** Without a majority, nobody can be elected. */
export const NO_LEADER: Exercise = {
  id: "no-leader",
  title: "No leader",
  task: "Make this cluster lose its leader and elect none for 10 s.",
  level: "easy",
  section: "5.2",
  setup: briskCluster(2),
  start: ledByS1(),
  goal: lasting(10, "No leader", remainingLeader),
  hints: [
    "A candidate needs votes from a majority: three of five.",
    "Stop S1 and two other servers.",
  ],
  solution: {
    actions: [host("crash", 1), host("crash", 2), host("crash", 3)],
    until: after(10),
  },
};

/** An old leader that has not heard of the new one. */
export const TWO_LEADERS: Exercise = {
  id: "two-leaders",
  title: "Two leaders",
  task: "Let two servers lead at the same time, for 5 s.",
  level: "easy",
  section: "5.1",
  setup: briskCluster(3),
  start: ledByS1(),
  goal: lasting(5, "Two leaders", (world) => {
    const { length } = leadersOf(world);
    if (length > 1) return undefined;
    return length === 0 ? "No server leads." : `Only ${leadingText(world)}.`;
  }),
  hints: [
    "Each term has at most one leader. But a leader leads on until it hears of a later term.",
    "Cut the network: S1 and S2 on one side, the other three on the other.",
  ],
  solution: {
    actions: [partition([1, 2], [3, 4, 5]), host("time-out-now", 3)],
    until: all(leads(3), after(8)),
  },
};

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

/** Several candidates, and not enough votes for any of them. */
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

/** Three groups, none of which is a majority. */
export const NOBODY_WINS: Exercise = {
  id: "nobody-wins",
  title: "Five servers, no leader",
  task: "Let all five servers run for 10 s without a leader.",
  level: "medium",
  section: "5.2",
  setup: briskCluster(7),
  start: ledByS1(),
  goal: lasting(10, "No leader", (world) => {
    const down = world.hosts.filter((host) => !runs(host));
    if (down.length > 0) return `${namesOf(down)} ${down.length === 1 ? "does" : "do"} not run.`;
    return remainingLeader(world);
  }),
  hints: [
    "Cut the network into three groups: then none of them has a majority.",
    "S1 leads on until it hears of a later term. Which server can tell it?",
    "Put S1 and S2 into one group, S3 and S4 into another. Then let S2 time out.",
  ],
  solution: {
    actions: [partition([1, 2], [3, 4], [5]), host("time-out-now", 2)],
    until: after(12),
  },
};

const TERMS_AHEAD = 3;

interface FollowedLeader {
  readonly id: number;
  readonly term: number;
}

/** The leader, if a majority knows of no later term. */
function followedLeader(world: World): FollowedLeader | undefined {
  const leader = leadersOf(world).find((each) => {
    const { raft } = each;
    const voters = votersIn(each);
    const followers = world.hosts.filter(
      (host) => voters.includes(host.id) && host.raft.term <= raft.term,
    );
    return followers.length >= majorityOf(voters.length);
  });
  return leader === undefined ? undefined : { id: leader.id, term: leader.raft.term };
}

function deposed(): WorldCheck {
  let before: FollowedLeader | undefined;
  return (world) => {
    const last = before;
    before = followedLeader(world);
    const old = last && world.hosts.find(({ id }) => id === last.id);
    const hasSteppedDown = old?.status === "running" && old.raft.role !== "leader";
    if (hasSteppedDown && old.raft.term >= (last?.term ?? 0) + TERMS_AHEAD) return undefined;
    const leaders = leadersOf(world);
    if (leaders.length === 0) return "There is no leader that could step down.";
    const terms = world.hosts.map(({ raft }) => raft.term);
    const latest = Math.max(...terms);
    const leaderTerm = Math.max(...leaders.map(({ raft }) => raft.term));
    return latest >= leaderTerm + TERMS_AHEAD
      ? `${namesOf(leaders)} leads term ${leaderTerm}, and has not heard of term ${latest}.`
      : `${namesOf(leaders)} leads term ${leaderTerm}. The latest term of a server is ${latest}.`;
  };
}

/** A server that was cut off deposes a leader that works well. */
export const DISRUPTIVE_SERVER: Exercise = {
  id: "disruptive-server",
  title: "The disruptive server",
  task:
    "Make the leader step down although a majority follows it. " +
    "The new term must be at least 3 later.",
  level: "medium",
  section: "6",
  setup: briskCluster(8),
  start: ledByS1(),
  goal: reached(deposed),
  hints: [
    "A server that hears no leader starts one election after another, each in a new term.",
    "Isolate S5 until its term is 4 or later. Then reconnect it.",
  ],
  solution: {
    actions: [host("isolate", 5), host("reconnect", 5, { type: "term", node: 5, least: 4 })],
    until: role(1, "follower"),
  },
};
