/** What the demo does when left alone: slow writes, and one failure at a time, for ever. */
import { type NodeId, quorumSize } from "../../../src/classroom/core/raft/index.ts";
import {
  type Action,
  FIRST_VIEWER,
  type Microseconds,
  type World,
  leaderOf,
  milliseconds,
  seconds,
} from "../../../src/classroom/core/simulation/index.ts";
import type { ScheduledActions } from "./real-time-pace.ts";

/** The first write is committed before the first failure. */
const FIRST_WRITE_AFTER = milliseconds(500);
const WRITE_EVERY = seconds(8);
/** Leaves time for a split vote within a viewer's first 15 s. */
const FIRST_AFTER = seconds(3);
const CALM = seconds(14);

interface StagedFailure {
  readonly lasts: Microseconds;
  /** `voters`: the leader first. */
  actions(voters: readonly NodeId[]): Action[];
}

const crash = (node: NodeId): Action => ({ type: "crash", node });
/** The largest minority; of two voters, one. */
export const minorityOf = ({ length }: readonly NodeId[]): number =>
  Math.max(1, length - quorumSize(length));

const LEADER_CRASH: StagedFailure = {
  lasts: seconds(16),
  actions: (voters) => voters.slice(0, 1).map(crash),
};

const HANDOVER: StagedFailure = {
  lasts: seconds(3),
  actions: (voters) => voters.slice(1, 2).map((node) => ({ type: "transfer-leadership", node })),
};

const MAJORITY_CRASH: StagedFailure = {
  lasts: seconds(8),
  actions: (voters) => voters.slice(0, quorumSize(voters.length)).map(crash),
};

/** Cuts off a minority. Without the leader, it returns with a newer term and an older log. */
function partition(side: "with the leader" | "without it"): StagedFailure {
  return {
    lasts: seconds(22),
    actions(voters) {
      const size = minorityOf(voters);
      const minority = side === "with the leader" ? voters.slice(0, size) : voters.slice(-size);
      return [{ type: "partition", groups: [minority] }];
    },
  };
}

/** Crashes are more than a minute apart, so that no node seems to keep going down. */
const FAILURES = [
  LEADER_CRASH,
  partition("with the leader"),
  HANDOVER,
  LEADER_CRASH,
  partition("without it"),
  MAJORITY_CRASH,
  HANDOVER,
  partition("with the leader"),
];

const REPAIR: readonly Action[] = [{ type: "resume-all" }, { type: "partition", groups: [] }];

/** How the demo reports. A follower exports, because the first failure hits the leader. */
export function demoReporting(world: World) {
  return {
    current: votersFromLeader(world)[1],
    keepsAlive: true,
    omitsClients: true,
    repeatsLogs: true,
    reportsTimers: true,
  };
}

/** `chaos`: whether anything fails between the writes. */
export function* demoSchedule(from: Microseconds, chaos = true): Iterable<ScheduledActions> {
  let at = from + FIRST_WRITE_AFTER;
  function* writesUntil(end: Microseconds): Iterable<ScheduledActions> {
    for (; at < end; at += WRITE_EVERY) yield { at, actions: writeToLeaders };
  }
  if (!chaos) yield* writesUntil(Infinity);
  for (const failure of failures(from)) {
    yield* writesUntil(failure.at);
    yield failure;
  }
}

/** The seed decides who wins each election, and so whom the next failure hits. */
function* failures(from: Microseconds): Iterable<ScheduledActions> {
  let at = from + FIRST_AFTER;
  for (;;) {
    for (const failure of FAILURES) {
      yield { at, actions: (world) => actionsOf(failure, world) };
      yield { at: at + failure.lasts, actions: () => REPAIR };
      at += failure.lasts + CALM;
    }
  }
}

function actionsOf(failure: StagedFailure, world: World): readonly Action[] {
  const voters = votersFromLeader(world);
  return voters.length === 0 ? [] : failure.actions(voters);
}

/** Neighbours on the ring fail together, so the voters are listed from the leader onwards. */
export function votersFromLeader(world: World): readonly NodeId[] {
  const leader = leaderOf(world);
  if (leader === undefined) return [];
  const { voters } = leader.raft.membership;
  const first = voters.indexOf(leader.id);
  return [...voters.slice(first), ...voters.slice(0, first)];
}

/** A leader that is cut off accepts a write too, which is how one gets lost. */
export function writeToLeaders({ hosts, nextClient }: World): readonly Action[] {
  // Each write has a new client, so the values count the writes from 1.
  const next = nextClient - FIRST_VIEWER + 1;
  return hosts
    .filter(({ status, raft }) => status === "running" && raft.role === "leader")
    .map(({ id }, at) => ({ type: "write", node: id, key: "x", value: `${next + at}` }));
}
