/** Reads nats-server's monitoring endpoints. Checked against recorded responses of 2.9. */
import * as v from "valibot";
import { type Result, copyString, fail, ok, parseJson } from "#viewer/core/base/index.ts";
import { natsPeerId } from "#diagnosis/core/logs/index.ts";
import type { RequestFailure } from "../client/failure.ts";
import {
  FLAG,
  TEXT,
  WHOLE_NUMBER,
  ifValid,
  objectWith,
  validItems,
  validate,
} from "#viewer/core/base/schemas.ts";

/** `/varz`: the server's identity. */
export interface ServerIdentity {
  /** Identifies the process, and changes with a restart. */
  readonly serverId: string;
  readonly name: string;
  readonly version: string;
  /** The host and port at which clients connect. */
  readonly host: string;
  readonly port: number | undefined;
  /** The port at which the other servers connect. */
  readonly routePort?: number | undefined;
  /** The server is part of a supercluster, whose clusters are connected by gateways, not routes. */
  readonly hasGateways: boolean;
}

/** Another member of the group, as reported by one server. */
export interface Replica {
  readonly id: string;
  /** Empty if the reporting server does not know the name. */
  readonly name: string;
  readonly isOffline: boolean;
  /** How many entries the replica lacks, if it is not current. Only the leader knows. */
  readonly lag?: number;
  readonly contact?: {
    /** The last contact, Unix time in milliseconds by the reporting server's clock. */
    readonly at: number;
    /** How long before the report that contact was, in milliseconds. */
    readonly ago: number;
  };
}

/** One of a server's groups, from `/jsz`. */
export interface ReplicaGroup {
  readonly clusterName: string;
  /** The name of the leader that the server knows; empty without one. */
  readonly leader: string;
  /** All members except the reporting server. For the meta group, only the leader lists them. */
  readonly replicas: readonly Replica[];
  /**
   * The ids of servers that are assigned to the group, but are still joining or already leaving.
   */
  readonly pending?: readonly string[];
}

interface MetaGroup extends ReplicaGroup {
  /** The number of servers in the group. */
  readonly size: number;
}

export interface StreamGroup extends ReplicaGroup {
  /** The account's id: its public key in operator mode, otherwise its name. */
  readonly account: string;
  /** The account's display name. In operator mode several accounts may share one. */
  readonly accountName: string;
  readonly name: string;
  /** The name of its Raft group. Older servers leave it out. */
  readonly raftGroup: string;
  /** The number of the last message, which rises with every write. */
  readonly lastMessage: number;
}

interface ReachedLimit {
  readonly of: "storage" | "memory";
  readonly used: number;
  readonly limit: number;
}

export interface Jsz {
  readonly serverId: string;
  readonly isDisabled: boolean;
  /** The limit that the server has reached: it then refuses messages. */
  readonly exhausted?: ReachedLimit;
  /** Absent where JetStream is not clustered. */
  readonly meta?: MetaGroup;
  /** The streams that have a replica on this server, in the requested accounts. */
  readonly streams: readonly StreamGroup[];
  /**
   * How many streams the server has in all accounts. From 2.11.11 on it also reports `streamsLed`.
   */
  readonly streamCount: number;
  readonly streamsLed?: number | undefined;
}

/** The most items that are read from any list in a response. */
export const LIST_LIMIT = 10_000;
/** Longer names are cut. */
const NAME_LIMIT = 256;
/** Matches the placeholder that NATS sends for a server whose name it has not learned yet. */
const NAMELESS = /^Server name unknown at this time(?: \(peerID: ([0-9A-Za-z]{8})\))?/;

/** The response can't be read, perhaps because another kind of server sent it. */
export const NOT_NATS: RequestFailure = { text: "it does not respond like a NATS server" };

const REQUIRED_NAME = v.pipe(
  v.string(),
  v.nonEmpty(),
  v.transform((name) => copyString(name.slice(0, NAME_LIMIT))),
);
/** An optional name, which becomes empty if it is missing. */
export const NAME = v.fallback(REQUIRED_NAME, "");

const VARZ = objectWith({
  server_id: REQUIRED_NAME,
  server_name: REQUIRED_NAME,
  version: NAME,
  host: NAME,
  port: ifValid(WHOLE_NUMBER),
  cluster: ifValid(objectWith({ cluster_port: WHOLE_NUMBER })),
  gateway: ifValid(objectWith({ name: REQUIRED_NAME })),
});

export function readVarz(text: string): Result<ServerIdentity, RequestFailure> {
  const varz = validate(VARZ, parseJson(text));
  if (varz === undefined) return fail(NOT_NATS);
  const { server_id: serverId, server_name: name, version, host, port, gateway } = varz;
  const routePort = varz.cluster?.cluster_port;
  return ok({ serverId, name, version, host, port, routePort, hasGateways: gateway !== undefined });
}

const REPLICA = objectWith({
  name: NAME,
  peer: v.optional(v.unknown()),
  /** Nanoseconds since the last contact; 0 if there never was one. */
  active: v.fallback(WHOLE_NUMBER, 0),
  offline: FLAG,
  current: FLAG,
  pending: FLAG,
  lag: v.fallback(WHOLE_NUMBER, 0),
});
const GROUP = { name: NAME, leader: NAME, replicas: validItems(REPLICA, LIST_LIMIT) };
const STREAM = objectWith({
  cluster: objectWith(GROUP),
  name: NAME,
  stream_raft_group: NAME,
  state: ifValid(objectWith({ last_seq: WHOLE_NUMBER })),
});
const ACCOUNT = objectWith({ id: NAME, name: NAME, stream_detail: validItems(STREAM, LIST_LIMIT) });
const BYTES = v.fallback(WHOLE_NUMBER, 0);
const JSZ = objectWith({
  server_id: REQUIRED_NAME,
  now: TEXT,
  disabled: FLAG,
  config: ifValid(objectWith({ max_storage: BYTES, max_memory: BYTES })),
  storage: BYTES,
  memory: BYTES,
  streams: v.fallback(WHOLE_NUMBER, 0),
  streams_leader: ifValid(WHOLE_NUMBER),
  meta_cluster: v.optional(objectWith({ cluster_size: WHOLE_NUMBER, ...GROUP })),
  account_details: validItems(ACCOUNT, LIST_LIMIT),
});

export function readJsz(text: string): Result<Jsz, RequestFailure> {
  const jsz = validate(JSZ, parseJson(text));
  if (jsz === undefined) return fail(NOT_NATS);

  const { server_id: serverId, disabled: isDisabled, meta_cluster: meta } = jsz;
  const at = Date.parse(jsz.now);
  const streams = jsz.account_details.flatMap((account) => streamsOf(account, at));
  const exhausted = reachedLimitIn(jsz);
  const counts = { streamCount: jsz.streams, streamsLed: jsz.streams_leader };
  const common = { serverId, isDisabled, streams, ...counts, ...(exhausted && { exhausted }) };
  if (meta === undefined) return ok(common);

  const group = groupIn(meta, at);
  if (group === undefined) return fail(NOT_NATS);

  return ok({ ...common, meta: { ...group, size: meta.cluster_size } });
}

/** A limit counts as reached at this share, since newer servers refuse messages just below it. */
const FULL_SHARE = 0.99;

function reachedLimitIn(jsz: v.InferOutput<typeof JSZ>): ReachedLimit | undefined {
  return (["storage", "memory"] as const)
    .map((of) => ({ of, used: jsz[of], limit: jsz.config?.[`max_${of}`] ?? 0 }))
    .find(({ used, limit }) => limit > 0 && used >= limit * FULL_SHARE);
}

function streamsOf(account: v.InferOutput<typeof ACCOUNT>, at: number): readonly StreamGroup[] {
  const owner = { account: account.id || account.name, accountName: account.name };
  return account.stream_detail.flatMap(({ cluster, name, stream_raft_group: raftGroup, state }) => {
    const group = groupIn(cluster, at);
    if (group === undefined) return [];
    return [{ ...group, ...owner, name, raftGroup, lastMessage: state?.last_seq ?? 0 }];
  });
}

/** Undefined if a replica can't be identified. */
function groupIn(
  group: v.InferOutput<typeof STREAM>["cluster"],
  at: number,
): ReplicaGroup | undefined {
  const replicas: Replica[] = [];
  const pending: string[] = [];
  for (const item of group.replicas) {
    const replica = replicaIn(item, at);
    if (replica === undefined) return undefined;
    if (item.pending) {
      pending.push(replica.id);
    } else {
      replicas.push(replica);
    }
  }

  const { name: clusterName, leader } = group;
  return { clusterName, leader, replicas, ...(pending.length > 0 && { pending }) };
}

function replicaIn(replica: v.InferOutput<typeof REPLICA>, at: number): Replica | undefined {
  const { peer, active, offline: isOffline, current, lag } = replica;
  const nameless = NAMELESS.exec(replica.name);
  const name = nameless === null ? replica.name : "";
  const id = name === "" ? validate(PEER_ID, peer ?? nameless?.[1]) : peerOf(name);
  if (id === undefined) return undefined;
  const common = { id, name, isOffline, ...(!current && lag > 0 && { lag }) };
  if (active === 0 || Number.isNaN(at)) return common;
  const ago = active / 1e6;
  return { ...common, contact: { at: at - ago, ago } };
}

/** `/routez`: bytes between this server and another one since the connection began. */
export interface NatsRoute {
  /** Identifies the connection. */
  readonly key: string;
  readonly remoteServerId: string;
  /** The other server's name. Empty in versions that don't report it. */
  readonly remoteName: string;
  readonly sentBytes: number;
  readonly receivedBytes: number;
}

const ROUTE = objectWith({
  remote_id: REQUIRED_NAME,
  out_bytes: WHOLE_NUMBER,
  in_bytes: WHOLE_NUMBER,
  remote_name: NAME,
  rid: ifValid(WHOLE_NUMBER),
  start: NAME,
});
const ROUTEZ = objectWith({ routes: validItems(ROUTE, LIST_LIMIT) });

export function readRoutez(text: string): readonly NatsRoute[] {
  return (validate(ROUTEZ, parseJson(text))?.routes ?? []).map((route) => ({
    key: `${route.remote_id} ${String(route.rid)} ${route.start}`,
    remoteServerId: route.remote_id,
    remoteName: route.remote_name,
    sentBytes: route.out_bytes,
    receivedBytes: route.in_bytes,
  }));
}

/** A cache of peer ids by server name, since every poll brings the same names. */
const known = new Map<string, string>();
const KNOWN_LIMIT = 100;

/**
 * A server's id in its Raft groups: eight characters from a hash of its name, as `getHash` in
 * nats-server's events.go has computed it since 2.2. Older servers don't report their own id.
 */
export function peerOf(name: string): string {
  const before = known.get(name);
  if (before !== undefined) return before;
  const id = natsPeerId(name);
  if (known.size < KNOWN_LIMIT && name.length <= NAME_LIMIT) known.set(copyString(name), id);
  return id;
}

export const PEER_ID = v.pipe(v.string(), v.regex(/^[0-9A-Za-z]{8}$/));
