/** Conditions that a lesson's step can wait for, and a check whether a world meets one. */

import {
  type LogIndex,
  type RaftMessage,
  type NodeId,
  type RaftRole,
  type Term,
  isJoint,
} from "../raft/index.ts";
import {
  type Host,
  type HostStatus,
  type Microseconds,
  type World,
  hostOf,
  valueOf,
} from "../simulation/index.ts";

export type LessonCondition =
  /** This much time has passed since the step's last action, or since its beginning. */
  | { readonly type: "after"; readonly time: Microseconds }
  /** The node is running in this role, and in this term if there is one. */
  | { readonly type: "role"; readonly node: NodeId; readonly role: RaftRole; readonly term?: Term }
  /** Any running node has this role. */
  | { readonly type: "some-role"; readonly role: RaftRole }
  | { readonly type: "term"; readonly node: NodeId; readonly least: Term }
  /** The node knows that all entries up to this index are committed. */
  | { readonly type: "committed"; readonly node: NodeId; readonly index: LogIndex }
  /** The terms of all entries on the node's disk, in order. */
  | { readonly type: "log-terms"; readonly node: NodeId; readonly terms: readonly Term[] }
  /** The log on disk has at least this many entries. */
  | { readonly type: "log-end"; readonly node: NodeId; readonly least: LogIndex }
  | { readonly type: "snapshot"; readonly node: NodeId; readonly index: LogIndex }
  | { readonly type: "value"; readonly node: NodeId; readonly key: string; readonly value: string }
  | { readonly type: "voters"; readonly node: NodeId; readonly voters: readonly NodeId[] }
  | { readonly type: "joint"; readonly node: NodeId; readonly is: boolean }
  | { readonly type: "status"; readonly node: NodeId; readonly status: HostStatus }
  | { readonly type: "in-flight"; readonly kind: RaftMessage["type"]; readonly to?: NodeId }
  /** No client is waiting for an answer. */
  | { readonly type: "all-answered" }
  | { readonly type: "all"; readonly of: readonly LessonCondition[] };

/** `since`: when the step last acted, or began. `now` can be later than the last event. */
export function isMet(
  condition: LessonCondition,
  world: World,
  { since, now }: { readonly since: Microseconds; readonly now: Microseconds },
): boolean {
  const { type } = condition;
  if (type === "after") return now - since >= condition.time;
  if (type === "all") return condition.of.every((each) => isMet(each, world, { since, now }));
  if (type === "all-answered") return world.clients.every(({ pending }) => pending === undefined);
  if (type === "some-role") return world.hosts.some((host) => hasRole(host, condition.role));
  if (type === "in-flight") {
    return world.network.inFlight.some(
      ({ message }) =>
        message.type === condition.kind &&
        (condition.to === undefined || message.to === condition.to),
    );
  }
  const host = hostOf(world, condition.node);
  if (host === undefined) return false;
  // CHECKS has the function for exactly this type of condition.
  const check = CHECKS[condition.type] as (condition: ConditionOfNode, host: Host) => boolean;
  return check(condition, host);
}

type ConditionOfNode = Extract<LessonCondition, { readonly node: NodeId }>;

const CHECKS: {
  readonly [T in ConditionOfNode["type"]]: (
    condition: Extract<LessonCondition, { readonly type: T }>,
    host: Host,
  ) => boolean;
} = {
  role: ({ role, term }, host) =>
    hasRole(host, role) && (term === undefined || host.raft.term === term),
  term: ({ least }, { raft }) => raft.term >= least,
  committed: ({ index }, { raft }) => raft.commitIndex >= index,
  "log-terms": ({ terms }, host) =>
    termsOf(host).join() === terms.join() &&
    host.disk.entries.length === host.raft.log.entries.length,
  "log-end": ({ least }, { disk }) => disk.snapshot.index + disk.entries.length >= least,
  snapshot: ({ index }, { disk }) => disk.snapshot.index >= index,
  value: ({ key, value }, { machine }) => valueOf(machine, key) === value,
  joint: ({ is }, { raft }) => isJoint(raft.membership) === is,
  status: ({ status }, host) => host.status === status,
  voters: ({ voters }, { raft }) => raft.membership.voters.join() === voters.join(),
};

/** The terms of the entries on the node's disk, in order. */
export function termsOf({ disk }: Host): readonly Term[] {
  return disk.entries.map(({ term }) => term);
}

function hasRole({ status, raft }: Host, role: RaftRole): boolean {
  return status === "running" && raft.role === role;
}
