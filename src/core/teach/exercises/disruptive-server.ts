/** Exercise: a server that was cut off deposes a leader that works well. */

import { host, role } from "../lessons/index.ts";
import { majorityOf } from "../raft/index.ts";
import type { World } from "../simulation/index.ts";
import { briskCluster, leadersOf, ledByS1, namesOf, votersIn } from "./clusters.ts";
import type { Exercise } from "./exercise.ts";
import { type WorldCheck, reached } from "./goal.ts";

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
