/**
 * Reads `/raftz`, which nats-server has since 2.11: a member's complete Raft state at one moment.
 * Written from its source (`RaftzGroup` of monitor.go) and a response of 2.14.6.
 */
import * as v from "valibot";
import { type Result, fail, isObject, ok, parseJson } from "#viewer/core/base/index.ts";
import type { RequestFailure } from "../client/failure.ts";
import {
  ANY_OBJECT,
  TEXT,
  WHOLE_NUMBER,
  ifValid,
  objectWith,
  validEntries,
  validate,
} from "#viewer/core/base/schemas.ts";
import type { LogProgress, MemberRole } from "../cluster-facts.ts";
import { NAME, NOT_NATS, PEER_ID, type Replica } from "./nats-responses.ts";

export interface RaftzGroup {
  /** The reporting server's id in the group. */
  readonly id: string;
  /** Absent for a closed node, and for states that newer versions may add. */
  readonly role?: MemberRole;
  /** The id of the leader; empty without one. */
  readonly leader: string;
  readonly term: number;
  /** Empty if the server has not voted in its term. */
  readonly votedFor: string;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly lastLogIndex: number;
  /** All members except the reporting server. */
  readonly peers: readonly Replica[];
  /** Empty except on the leader. */
  readonly progress: ReadonlyMap<string, LogProgress>;
}

const ROLES: ReadonlyMap<string, MemberRole> = new Map([
  ["LEADER", "leader"],
  ["CANDIDATE", "candidate"],
  ["FOLLOWER", "follower"],
]);
const PEERS_LIMIT = 1_000;

/** A duration as Go writes it: `101.224417ms`, `1m2.5s`. */
const DURATION_MS = v.pipe(
  v.string(),
  v.regex(/^([0-9]{1,9}(\.[0-9]{1,9})?(h|m|s|ms|µs|μs|us|ns)){1,3}$/),
  v.transform(milliseconds),
);
const PEER = objectWith({
  // An unknown peer is not a member: it merely sent a message.
  known: v.literal(true),
  name: NAME,
  last_seen: ifValid(DURATION_MS),
  last_replicated_index: ifValid(WHOLE_NUMBER),
});
const PEER_OR_NOBODY = v.optional(v.union([PEER_ID, v.literal("")]), "");
const RAFTZ_GROUP = objectWith({
  id: PEER_ID,
  state: TEXT,
  leader: PEER_OR_NOBODY,
  voted_for: PEER_OR_NOBODY,
  term: WHOLE_NUMBER,
  committed: WHOLE_NUMBER,
  applied: WHOLE_NUMBER,
  pindex: WHOLE_NUMBER,
  peers: validEntries(PEER_ID, PEER, PEERS_LIMIT),
});

/** Undefined if the server has no such group. `at`: Unix time of the response, in milliseconds. */
export function readRaftz(
  text: string,
  name: string,
  at: number,
): Result<RaftzGroup | undefined, RequestFailure> {
  const accounts = validate(ANY_OBJECT, parseJson(text));
  if (accounts === undefined) return fail(NOT_NATS);
  const owner = Object.values(accounts)
    .filter(isObject)
    .find((groups) => Object.hasOwn(groups, name));
  if (owner === undefined) return ok(undefined);
  const group = validate(RAFTZ_GROUP, owner[name]);
  return group === undefined ? fail(NOT_NATS) : ok(stateOf(group, at));
}

function stateOf(group: v.InferOutput<typeof RAFTZ_GROUP>, at: number): RaftzGroup {
  const peers: Replica[] = [];
  const progress = new Map<string, LogProgress>();
  for (const [id, { name, last_seen: ago, last_replicated_index: match }] of group.peers) {
    const contact = ago === undefined ? {} : { contact: { at: at - ago, ago } };
    peers.push({ id, name, isOffline: false, ...contact });
    if (match !== undefined) progress.set(id, { match });
  }

  const { id, leader, term, voted_for: votedFor } = group;
  const { committed: commitIndex, applied: lastApplied, pindex: lastLogIndex } = group;
  const role = ROLES.get(group.state);
  const indexes = { commitIndex, lastApplied, lastLogIndex };

  return { id, leader, term, votedFor, ...indexes, peers, progress, ...(role && { role }) };
}

const UNITS: Readonly<Record<string, number>> = {
  h: 3_600_000,
  m: 60_000,
  s: 1_000,
  ms: 1,
  µs: 1e-3,
  μs: 1e-3,
  us: 1e-3,
  ns: 1e-6,
};

function milliseconds(duration: string): number {
  let sum = 0;
  for (const [, number, unit = ""] of duration.matchAll(/([0-9.]+)([a-zµμ]+)/g)) {
    sum += Number(number) * (UNITS[unit] ?? 0);
  }
  return sum;
}
