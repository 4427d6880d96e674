/** Requests one server's identity and its view of the watched group. */
import { type Result, displayText, fail, ok } from "#viewer/core/base/index.ts";
import { type RequestFailure, statusFailure } from "../client/failure.ts";
import type { HttpClient } from "../client/http-client.ts";
import type { MemberFacts } from "../cluster-facts.ts";
import {
  type Jsz,
  LIST_LIMIT,
  type Replica,
  type ReplicaGroup,
  type ServerIdentity,
  type StreamGroup,
  peerOf,
  readJsz,
  readVarz,
} from "./nats-responses.ts";
import { type RaftzGroup, readRaftz } from "./raftz.ts";

/** The group to watch: that of `stream`, or the meta group if no stream is given. */
export interface WatchedGroup {
  readonly stream?: string;
  /** The stream's account, by name or id; without it all accounts are searched. */
  readonly account?: string;
  /** The account's id, once a server has reported the stream. */
  readonly accountId?: string;
}

export interface NatsServerStatus {
  readonly identity: ServerIdentity;
  /** The server's id in the group. */
  readonly id: string;
  readonly clusterName: string;
  /** The id of the stream's account; empty for the meta group. */
  readonly account: string;
  /** False if the server has no replica of the stream. */
  readonly isMember: boolean;
  /**
   * The id of the leader that the server knows. Like `leaderName`, it is empty without a leader.
   */
  readonly leader: string;
  readonly leaderName: string;
  readonly others: readonly Replica[];
  /** The server and `others` make up the whole group. */
  readonly isWhole: boolean;
  /** The size of the group, if the server doesn't list all members. */
  readonly size?: number;
  /** The server's own Raft state. */
  readonly own: Partial<MemberFacts>;
  /** A counter that rises with every write; absent where there is none. */
  readonly writes?: number;
}

/** Requests the status of one server again and again, each time with the cheapest request. */
export interface StatusReader {
  readonly readStatus: () => Promise<NatsStatusResult>;
  /** The server has answered, and has not failed since. */
  readonly isKnown: () => boolean;
  /** Checks only whether a known server is still there, which is a short request. */
  readonly checkAlive: () => Promise<NatsStatusResult>;
  /** The server's newest `/jsz`, without the streams. */
  readonly overview: () => Jsz | undefined;
  /** The server's name, known even if JetStream is off. Empty until the server has answered. */
  readonly name: () => string;
}

/** A server that has answered. It is forgotten after a failure, as another may take its address. */
interface KnownServer {
  readonly status: NatsServerStatus;
  readonly group: string;
  readonly hasRaftz: boolean;
}

const META = "_meta_";
/** How often `/jsz` is read beside `/raftz`, which says nothing about resources or other groups. */
const OVERVIEW_EVERY_MS = 3_000;

export function createStatusReader(
  client: HttpClient,
  base: string,
  watched: () => WatchedGroup,
  wallClock: () => number,
): StatusReader {
  let known: KnownServer | undefined;
  let name = "";
  const { get, getJsz, getRaft, overview, refreshOverview } = pagesAt(client, base, wallClock);

  const identify = async (): Promise<NatsStatusResult> => {
    const varz = await get("/varz");
    const identity = varz.ok ? readVarz(varz.value) : varz;
    if (!identity.ok) return identity;

    ({ name } = identity.value);
    const jsz = await getJsz(watched());
    const found = jsz.ok ? groupOf(jsz.value, identity.value, watched()) : jsz;
    if (!found.ok) return found;

    const { status, group } = found.value;
    // `/raftz` needs the group's name, which older versions don't report.
    const raft = group === "" ? ok(undefined) : await getRaft(status.account, group);
    if (!raft.ok) return raft;

    const hasRaftz = raft.value !== undefined;
    known = { status: hasRaftz ? withRaft(status, raft.value) : status, group, hasRaftz };
    return ok(known.status);
  };

  const refresh = async ({ status, group, hasRaftz }: KnownServer): Promise<NatsStatusResult> => {
    if (hasRaftz) {
      await refreshOverview();
      const raft = await getRaft(status.account, group);
      if (!raft.ok) return raft;
      if (raft.value?.id !== status.id) return identify();
      known = { status: withRaft(status, raft.value), group, hasRaftz };
      return ok(known.status);
    }

    const jsz = await getJsz(watched());
    if (!jsz.ok) return jsz;
    if (jsz.value.serverId !== status.identity.serverId) return identify();

    const found = groupOf(jsz.value, status.identity, watched());
    if (!found.ok) return found;

    known = { status: found.value.status, group, hasRaftz };
    return ok(known.status);
  };

  const isStillThere = async (): Promise<NatsStatusResult> => {
    const jsz = await getJsz({});
    if (!jsz.ok) return jsz;
    return known?.status.identity.serverId === jsz.value.serverId ? ok(known.status) : identify();
  };

  const forgetOnFailure = (result: NatsStatusResult): NatsStatusResult => {
    // After a failure, a different server may answer at this address.
    if (!result.ok) known = undefined;
    return result;
  };

  return {
    readStatus: async () =>
      forgetOnFailure(await (known === undefined ? identify() : refresh(known))),
    isKnown: () => known !== undefined,
    overview,
    name: () => name,
    checkAlive: async () => forgetOnFailure(await isStillThere()),
  };
}

function pagesAt(client: HttpClient, base: string, wallClock: () => number) {
  let overview: Jsz | undefined;
  let overviewAt = 0;

  const get = async (path: string): Promise<Result<string, RequestFailure>> => {
    const answer = await client.request({ path: `${base}${path}` });
    if (!answer.ok) return answer;
    const { status, text } = answer.value;
    return status === 200 ? ok(text) : fail(statusFailure(status, text));
  };

  const getJsz = async (group: WatchedGroup): Promise<Result<Jsz, RequestFailure>> => {
    overviewAt = wallClock();
    const text = await get(jszPath(group));
    const jsz = text.ok ? readJsz(text.value) : text;
    if (jsz.ok) overview = { ...jsz.value, streams: [] };
    return jsz;
  };

  /** Undefined if `/raftz` is not served or does not have the group. */
  const getRaft = async (account: string, group: string): Promise<RaftzResult> => {
    const answer = await client.request({ path: `${base}${raftPath(account, group)}` });
    if (!answer.ok) return answer;
    const { status, text } = answer.value;
    if (status === 404) return ok(undefined);
    return status === 200 ? readRaftz(text, group, wallClock()) : fail(statusFailure(status, text));
  };

  const refreshOverview = async (): Promise<void> => {
    if (Math.abs(wallClock() - overviewAt) >= OVERVIEW_EVERY_MS) await getJsz({});
  };
  return { get, getJsz, getRaft, refreshOverview, overview: () => overview };
}

type NatsStatusResult = Result<NatsServerStatus, RequestFailure>;
type RaftzResult = Result<RaftzGroup | undefined, RequestFailure>;

function jszPath({ stream, account, accountId }: WatchedGroup): string {
  if (stream === undefined) return "/jsz?raft=1";
  const acc = accountId ?? account;
  const filter = acc === undefined ? "" : `acc=${encodeURIComponent(acc)}&`;
  // `acc` accepts only an id, so ask for all accounts until the id is known. Without `limit`, the
  // server would report only the first 1,024.
  const all = accountId === undefined ? `accounts=1&limit=${LIST_LIMIT}&` : "";
  return `/jsz?${filter}${all}streams=1&raft=1`;
}

/** Without an account NATS reports the system account's groups. */
function raftPath(account: string, group: string): string {
  const prefix = account === "" ? "" : `acc=${encodeURIComponent(account)}&`;
  return `/raftz?${prefix}group=${encodeURIComponent(group)}`;
}

const JETSTREAM_OFF: RequestFailure = { text: "JetStream is disabled", kind: "no-jetstream" };
const NOT_CLUSTERED: RequestFailure = {
  text: "JetStream is not clustered, so it does not use Raft",
  kind: "no-jetstream",
};

interface GroupStatus {
  readonly status: NatsServerStatus;
  /** The name of the Raft group; empty if the server leaves it out. */
  readonly group: string;
}

function groupOf(
  jsz: Jsz,
  identity: ServerIdentity,
  watched: WatchedGroup,
): Result<GroupStatus, RequestFailure> {
  const { meta, isDisabled } = jsz;
  if (isDisabled) return fail(JETSTREAM_OFF);
  if (meta === undefined) return fail(NOT_CLUSTERED);

  const { stream } = watched;
  if (stream === undefined) {
    const isWhole = meta.leader === identity.name && meta.replicas.length + 1 >= meta.size;
    const status = statusFrom(identity, meta, { isWhole });
    return ok({ status: isWhole ? status : { ...status, size: meta.size }, group: META });
  }

  const found = streamIn(jsz.streams, stream, watched.accountId ?? watched.account);
  if (!found.ok) return found;

  if (found.value === undefined) {
    const nothing = { clusterName: meta.clusterName, leader: "", replicas: [] };
    const status = statusFrom(identity, nothing, { isWhole: false });
    const own = { remark: `it holds no replica of the stream ${displayText(stream)}` };
    return ok({ status: { ...status, isMember: false, own }, group: "" });
  }

  const { account, raftGroup, lastMessage } = found.value;
  const status = statusFrom(identity, found.value, { isWhole: true });
  return ok({ status: { ...status, account, writes: lastMessage }, group: raftGroup });
}

/** Undefined if the server has no replica of the stream. */
function streamIn(
  streams: readonly StreamGroup[],
  name: string,
  account: string | undefined,
): Result<StreamGroup | undefined, RequestFailure> {
  const all = streams.filter((stream) => stream.name === name);
  const isOf = (key: "account" | "accountName"): readonly StreamGroup[] =>
    all.filter((stream) => account === undefined || stream[key] === account);

  // An id belongs to one account; in operator mode a name may belong to several.
  const byId = isOf("account");
  const found = byId.length > 0 ? byId : isOf("accountName");
  if (found.length < 2) return ok(found[0]);

  const accounts = found.map(accountText).slice(0, 8);
  const text = `several accounts have a stream ${displayText(name)}: ${accounts.join(", ")}`;
  return fail({ text, kind: "several-accounts" });
}

function accountText({ account, accountName }: StreamGroup): string {
  const name = displayText(accountName);
  return account === accountName ? name : `${name} (${displayText(account)})`;
}

function statusFrom(
  identity: ServerIdentity,
  { clusterName, leader: leaderName, replicas: others }: ReplicaGroup,
  { isWhole }: Pick<NatsServerStatus, "isWhole">,
): NatsServerStatus {
  const id = peerOf(identity.name);
  const leader = leaderName === "" ? "" : peerOf(leaderName);
  const common = { identity, id, clusterName, account: "", isMember: true };
  return { ...common, leader, leaderName, others, isWhole, own: ownStateFrom(leader, id) };
}

/** Infers the server's role from the leader that it names. Without a leader the role is unknown. */
function ownStateFrom(leader: string, id: string): NatsServerStatus["own"] {
  if (leader === "") return { remark: "it knows no leader" };
  return { role: leader === id ? "leader" : "follower" };
}

function withRaft(status: NatsServerStatus, raft: RaftzGroup): NatsServerStatus {
  const { id, leader, peers: others, role, term, votedFor, progress } = raft;
  const { commitIndex, lastApplied, lastLogIndex } = raft;

  const leaderName =
    leader === status.id
      ? status.identity.name
      : (others.find((peer) => peer.id === leader)?.name ?? "");

  const facts = { term, votedFor, commitIndex, lastApplied, lastLogIndex, progress };
  const own =
    role === undefined
      ? { ...facts, remark: "it reports an unknown Raft state" }
      : { ...facts, role };

  const { writes: _writes, size: _size, ...rest } = status;
  return { ...rest, id, leader, leaderName, others, isWhole: true, own };
}
