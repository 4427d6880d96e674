/** Exercises about elections. */
import { type Membership, NOBODY, type NodeId, type Term, quorumSize } from "../raft/index.ts";
import { type Host, type World, hostOf, nameOfHost } from "../simulation/index.ts";
import {
  briskCluster,
  isMajority,
  leadingHosts,
  leadingText,
  ledByS1,
  hostNames,
  nobodyLeads,
  runs,
} from "./clusters.ts";
import { type Exercise, type WorldCheck, heldFor, met, reached, toDo } from "./exercise.ts";

/** An election that a chosen server wins. */
export const ANOTHER_LEADER: Exercise = {
  id: "another-leader",
  title: "Another leader",
  task: "S1 leads. Make S3 the leader.",
  level: "easy",
  section: "5.2",
  setup: briskCluster(1),
  start: ledByS1(),
  alsoAllows: ["clock-speed"],
  goal: reached(() => (world) => {
    const leaders = leadingHosts(world);
    if (leaders.some(({ id }) => id === 3)) return [met("S3 leads.")];
    const missing = leaders.length === 0 ? "No server leads." : `${leadingText(world)}, not S3.`;
    return [toDo("get S3 elected", missing)];
  }),
  hints: [
    "A server asks for votes when its election timer runs out.",
    "Choose S3 and press “Time out”. Then let time pass.",
  ],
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
  alsoAllows: ["check-quorum", "latency"],
  goal: heldFor(10, "No leader", (world) => [nobodyLeads(world)]),
  hints: [
    "A candidate needs votes from a majority: three of five.",
    "Crash S1 and two other servers.",
  ],
};

/** An old leader that has not heard of the new one. */
export const TWO_LEADERS_AT_ONCE: Exercise = {
  id: "two-leaders",
  title: "Two leaders",
  task: "Let two servers lead at the same time, for 5 s.",
  level: "easy",
  section: "5.1",
  setup: briskCluster(3),
  start: ledByS1(),
  alsoAllows: [],
  goal: heldFor(5, "Two leaders", (world) => {
    const { length } = leadingHosts(world);
    if (length > 1) return [met(`${leadingText(world)}, in different terms.`)];
    const missing = length === 0 ? "No server leads." : `Only ${leadingText(world)}.`;
    return [toDo("have two leaders at once", missing)];
  }),
  hints: [
    "Each term has at most one leader. But a leader leads on until it hears of a later term.",
    "Cut the network: S1 and S2 on one side, the other three on the other.",
  ],
};

interface Election {
  /** Whom each server voted for. A vote is on disk before it is sent, and can't be taken back. */
  readonly votes: Map<NodeId, NodeId>;
  /** Each candidate's own membership, by which it counts its votes. */
  readonly members: Map<NodeId, Membership>;
}

/** Counts each candidate's votes. The candidate with the most comes first. */
function tally({ hosts }: World, { votes, members }: Election) {
  const candidates = [...members].filter(([id]) => votes.get(id) === id);
  const counted = candidates.map(([id, membership]) => {
    const given = hosts.filter((voter) => votes.get(voter.id) === id);
    const possible = hosts.filter(
      (voter) => (votes.get(voter.id) ?? (voter.status === "removed" ? NOBODY : id)) === id,
    );
    const hasWon = isMajority(membership, given);
    const canWin = isMajority(membership, possible);
    const needed = quorumSize(membership.voters.length);
    return { id, count: given.length, needed, hasWon, canWin };
  });

  return counted.toSorted((a, b) => b.count - a.count);
}

/**
 * Checks for a term that none of its candidates can win. Votes are remembered by term, because the
 * last one may be cast when other servers have already moved on.
 */
function split(): WorldCheck {
  const elections = new Map<Term, Election>();
  const electionOf = (term: Term): Election => {
    const election = elections.get(term) ?? { votes: new Map(), members: new Map() };
    elections.set(term, election);
    return election;
  };

  return (world) => {
    for (const { id, raft, disk } of world.hosts) {
      if (raft.vote === id) {
        const { votes, members } = electionOf(raft.term);
        if (!votes.has(id)) members.set(id, raft.membership);
      }
      if (disk.vote !== NOBODY) electionOf(disk.term).votes.set(id, disk.vote);
    }

    const terms = [...new Set(world.hosts.map(({ disk }) => disk.term))].toSorted((a, b) => b - a);
    const results = terms.map((term) => {
      const candidates = tally(world, electionOf(term));
      return { term, candidates, best: candidates.find(({ canWin }) => canWin) };
    });

    const found = results.find(({ candidates, best }) => candidates.length > 1 && !best);
    const { term = 0, candidates = [], best } = found ?? results[0] ?? {};
    let missing = `Term ${term} has no candidate.`;
    if (best !== undefined) {
      const name = nameOfHost(world, best.id);
      missing = best.hasWon
        ? `${name} has a majority of the votes in term ${term}.`
        : `${name} can still win term ${term}: it has ${best.count} of ${best.needed} votes.`;
    }

    const names = hostNames(
      world.hosts.filter(({ id }) => candidates.some((one) => one.id === id)),
    );

    return [
      candidates.length > 1
        ? met(`${names} asked for votes in term ${term}.`)
        : toDo("get several candidates in one term", missing),
      found
        ? met(`None of them can get a majority in term ${term}.`)
        : toDo("split the votes so that none of them can get a majority", missing),
    ];
  };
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
  alsoAllows: ["latency"],
  goal: reached(split),
  hints: [
    "Each server has one vote in a term, and a candidate votes for itself.",
    "Crash S1. Then, under “More”, press “Synchronise timers”: all others ask for votes at once.",
  ],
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
  alsoAllows: ["check-quorum", "latency"],
  goal: heldFor(10, "No leader", (world) => {
    // A server that was added and removed again is not one of the five.
    const servers = world.hosts.filter(({ id, status }) => id <= 5 || status !== "removed");
    const down = servers.filter((server) => !runs(server));
    const missing = `${hostNames(down)} ${down.length === 1 ? "does" : "do"} not run.`;
    const running = down.length === 0 ? met("All servers run.") : toDo("run all servers", missing);
    return [running, nobodyLeads(world)];
  }),
  hints: [
    "Cut the network into three groups: then none of them has a majority.",
    "S1 leads on until it hears of a later term. Which server can tell it?",
    "Put S1 and S2 into one group, S3 and S4 into another. Then let S2 time out.",
  ],
};

const TERMS_AHEAD = 3;

/**
 * Whether a majority still follows the leader. Some followers may already have a newer term,
 * because the disruptor's request can reach them just before it reaches the leader.
 */
function isFollowed({ hosts }: World, leader: Host): boolean {
  const { term, membership } = leader.raft;
  const unaware = hosts.filter(({ raft }) => raft.term <= term);
  const followers = hosts.filter((each) => runs(each) && each.raft.role === "follower");
  return isMajority(membership, unaware) && isMajority(membership, [leader, ...followers]);
}

function deposed(): WorldCheck {
  let followed: readonly Host[] = [];
  return (world) => {
    const old = followed.find(
      ({ id, raft }) => (hostOf(world, id)?.raft.term ?? 0) >= raft.term + TERMS_AHEAD,
    );
    const leaders = leadingHosts(world);
    followed = leaders.filter((each) => isFollowed(world, each));
    const leader = old ?? followed[0];
    const latest = Math.max(...world.hosts.map(({ raft }) => raft.term));
    const term = leader?.raft.term ?? Math.max(...leaders.map(({ raft }) => raft.term));
    const isAhead = leaders.length > 0 && latest >= term + TERMS_AHEAD;
    const leading = `${hostNames(leader ? [leader] : leaders)} leads term ${term}`;
    let missing = isAhead
      ? `${leading}, and has not heard of term ${latest}.`
      : `${leading}. The latest term of a server is ${latest}.`;
    if (leaders.length === 0) missing = "There is no leader that could step down.";

    return [
      leader
        ? met(`A majority ${old ? "followed" : "follows"} ${leader.name} in term ${term}.`)
        : toDo("have a leader that a majority follows", missing),
      old || isAhead
        ? met(`Another server has reached term ${latest}.`)
        : toDo(`get another server ${TERMS_AHEAD} terms ahead of the leader`, missing),
      old ? met(`${old.name} stepped down.`) : toDo("let the leader hear of that term", missing),
    ];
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
  alsoAllows: ["pre-vote", "check-quorum", "clock-speed"],
  goal: reached(deposed),
  hints: [
    "A server that hears no leader starts one election after another, each in a new term.",
    "Cut off S5 until its term is 4 or later. Then reconnect it.",
  ],
};
