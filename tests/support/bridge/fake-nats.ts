/** Fake NATS servers for tests: all responses follow from one description of the group. */
import { type FakeServer, fakeServer } from "./fake-server.ts";
import { peerOf } from "#server/diagnosis/bridge/nats/nats-responses.ts";

export interface FakeNats extends FakeServer {
  readonly name: string;
}

export async function fakeNats(name: string): Promise<FakeNats> {
  return Object.assign(await fakeServer(), { name });
}

/** What a server reports about its group. */
export interface FakeGroup {
  /** The name of the leader; empty for none. */
  readonly leader: string;
  /** All members, also those without a fake server. */
  readonly names: readonly string[];
  /** How long ago the server heard from the others, in milliseconds. */
  readonly ago?: number;
  /** Members that it heard from 100 ms ago, whatever `ago` says. */
  readonly heard?: readonly string[];
  readonly offline?: readonly string[];
  readonly serverId?: string;
  readonly clusterName?: string;
}

/** Answers as NATS 2.9 does: only the leader lists the other members. */
export function answerAs(server: FakeNats, said: FakeGroup): void {
  const { answers, name } = server;
  const { serverId = `ID-${name}`, clusterName = "C1" } = said;
  const server_id = serverId;
  const varz = { server_id, server_name: name, version: "2.9.10", host: "0.0.0.0", port: 4222 };

  const meta_cluster = {
    name: clusterName,
    leader: said.leader,
    cluster_size: said.names.length,
    ...(said.leader === name && { replicas: replicasOf(name, said) }),
  };

  answers.set("/varz", () => ({ json: varz }));
  answers.set("/jsz?raft=1", () => ({ json: { server_id, now: now(), meta_cluster } }));
}

export interface FakeStream extends FakeGroup {
  readonly account: string;
  readonly stream: string;
}

/** Answers requests for the streams of an account, or of all, as NATS 2.9 does. */
export function answerForStreams(
  server: FakeNats,
  all: readonly FakeStream[],
  account?: string,
): void {
  const { answers, name } = server;
  const server_id = `ID-${name}`;
  const meta_cluster = { name: "C1", leader: name, cluster_size: 3 };

  const account_details = all.map((said) => ({
    name: said.account,
    stream_detail: [
      {
        name: said.stream,
        cluster: { name: "C1", leader: said.leader, replicas: replicasOf(name, said) },
        state: { last_seq: 1 },
      },
    ],
  }));

  const json = { server_id, meta_cluster, account_details };
  const acc = account === undefined ? "" : `acc=${encodeURIComponent(account)}&`;
  answers.set("/varz", () => ({ json: { server_id, server_name: name, version: "2.9.10" } }));

  // Before the account's id is known, and after.
  for (const which of [
    `${acc}accounts=1&limit=10000`,
    `acc=${encodeURIComponent(account ?? "A")}`,
  ]) {
    answers.set(`/jsz?${which}&streams=1&raft=1`, () => ({ json: { ...json, now: now() } }));
  }
}

/** An account of operator mode, whose id is its public key. */
export const OPERATOR_ACCOUNT = {
  name: "orders-team",
  id: "ADPRTOGWBUCHH2FOZVVJB3ZQQIQIZZ5DHVLWZ4ZQXJVYEJ7EWYOGEQ2A",
} as const;

/**
 * As 2.11 and newer answer in operator mode, by the source of 2.14 (`Jsz` and `Raftz` of
 * monitor.go): `acc` is compared with the account's id alone.
 */
export function answerInOperatorMode(server: FakeNats, said: FakeGroup): void {
  const { answers, name } = server;
  const { id, name: accountName } = OPERATOR_ACCOUNT;
  const group = "S-R3F-abc";
  const server_id = `ID-${name}`;
  const cluster = { name: "C1", leader: said.leader, replicas: replicasOf(name, said) };
  const stream = { name: "ORDERS", stream_raft_group: group, cluster, state: { last_seq: 5 } };
  const account_details = [{ name: accountName, id, stream_detail: [stream] }];
  const meta_cluster = { name: "C1", leader: said.leader, cluster_size: said.names.length };
  const byAccount = [accountName, id, "other"].map(
    (account) => `acc=${account}&accounts=1&limit=10000`,
  );
  const all = ["accounts=1&limit=10000", ...byAccount, `acc=${id}`];
  for (const acc of [...all, `acc=${accountName}`]) {
    const json = { server_id, meta_cluster, ...(all.includes(acc) && { account_details }) };
    answers.set(`/jsz?${acc}&streams=1&raft=1`, () => ({ json: { ...json, now: now() } }));
  }

  answers.set("/varz", () => ({ json: { server_id, server_name: name, version: "2.14.5" } }));
  const peers = said.names
    .filter((other) => other !== name)
    .map((other) => [peerOf(other), { name: other, known: true, last_seen: "100ms" }]);

  const raft = {
    id: peerOf(name),
    state: said.leader === name ? "LEADER" : "FOLLOWER",
    leader: peerOf(said.leader),
    voted_for: peerOf(said.leader),
    term: 7,
    committed: 5,
    applied: 5,
    pindex: 5,
    peers: Object.fromEntries(peers) as unknown,
  };

  answers.set(`/raftz?acc=${id}&group=${group}`, () => ({ json: { [id]: { [group]: raft } } }));
  answers.set(`/raftz?acc=${accountName}&group=${group}`, () => ({ json: {} }));
}

function replicasOf(
  own: string,
  { names, ago = 100, heard = [], offline = [] }: FakeGroup,
): readonly object[] {
  return names
    .filter((name) => name !== own)
    .map((name) => ({
      name,
      current: true,
      active: (heard.includes(name) ? 100 : ago) * 1e6,
      peer: peerOf(name),
      offline: offline.includes(name),
    }));
}

function now(): string {
  return new Date().toISOString();
}
