/** Finds an etcd cluster from the user's URLs, and polls it. */
import { type Result, fail, ok, parseJson } from "#viewer/core/base/index.ts";
import type { Bridge, BridgeFlags, OpenBridgeOptions } from "../bridge.ts";
import { type CredentialFlags, readCredentials } from "../client/credentials.ts";
import { parseEndpoints } from "../client/endpoint.ts";
import { NO_ANSWER, type RequestFailure } from "../client/failure.ts";
import type { HttpClient, TlsKeys } from "../client/http-client.ts";
import { TEXT, objectWith, validate } from "#viewer/core/base/schemas.ts";
import { type Timeout, SILENT_AFTER_MS, inTime } from "../client/pacing.ts";
import { DIFFERENT_CLUSTERS, findCluster } from "../find-cluster.ts";
import { createPollingBridge } from "../polled-cluster.ts";
import { ETCD_ENDPOINT, createEtcdClient } from "./etcd-client.ts";
import { readEtcdMetrics } from "./etcd-metrics.ts";
import { type MemberListResponse, readMembers } from "./etcd-responses.ts";
import { requestFullStatus } from "./member-status.ts";
import { type EtcdSession, createEtcdSession } from "./session.ts";
import { createEtcdCluster } from "./etcd-cluster.ts";

export async function openEtcd(
  options: OpenBridgeOptions<BridgeFlags & CredentialFlags>,
): Promise<Result<Bridge, string>> {
  const { flags, environment, clock, wallClock, timeoutMs } = options;
  const urls = parseEndpoints(options.urls, flags, ETCD_ENDPOINT);
  if (!urls.ok) return urls;

  const secrets = await readCredentials(flags, environment, "etcd");
  if (!secrets.ok) return secrets;

  const { tls, user } = secrets.value;
  const session = createEtcdSession(clock, user);

  // Load these modules first: on a busy machine, that would use up a member's time to answer.
  await Promise.all([import("./etcd-messages.ts"), import("@grpc/grpc-js")]);
  const search = await findCluster({
    targets: urls.value.map((url) => ({ url })),
    ask: ({ url }) => askMember(url, tls, session, options),
    conflictOf: (a, b) => (areRelated(a.list, b.list) ? undefined : DIFFERENT_CLUSTERS),
    triesTwice: timeoutMs !== undefined,
    hasAnswered: options.hasAnswered,
    notFound: "No etcd cluster was found.",
    advice: { learner: "Give the URL of a voting member." },
    checkAddress: "Check the address. It must be a client URL, usually on port 2379.",
  });
  if (!search.ok) return search;

  const { found, complaints } = search.value;
  const sizeOf = ({ list }: FoundEtcd): number =>
    list.clusterId === ""
      ? 0
      : found.filter((each) => each.list.clusterId === list.clusterId).length;

  const [first = found[0]] = found.toSorted(
    (a, b) => sizeOf(b) - sizeOf(a) || b.list.members.length - a.list.members.length,
  );
  const known = new Map<string, readonly string[]>();
  for (const { id, url } of found) known.set(id, [...(known.get(id) ?? []), url]);
  const { version, list } = first;
  const { value: written } = urls;
  const roster = { list, known, written, tls, session, clock, wallClock };
  const cluster = createEtcdCluster(roster, timeoutMs !== undefined);
  await inTime(Promise.all(cluster.poll()), { clock, timeoutMs: timeoutMs && SILENT_AFTER_MS });

  return ok(
    createPollingBridge(cluster, options, (_count, members) => ({
      origin: { kind: "etcd", name: list.clusterId, ...(version !== "" && { version }) },
      title: `${`etcd ${version}`.trim()}, ${members}`,
      complaints,
    })),
  );
}

/**
 * Whether two member lists belong to one deployment. A misconfigured member has another cluster id,
 * but shares a peer address with the others' list.
 */
function areRelated(a: MemberListResponse, b: MemberListResponse): boolean {
  if (a.clusterId === b.clusterId || a.clusterId === "" || b.clusterId === "") return true;
  const urls = new Set(a.members.flatMap(({ peerUrls }) => peerUrls));
  const isShared = b.members.some(({ peerUrls }) => peerUrls.some((url) => urls.has(url)));
  // Two unrelated single servers may both have the default address.
  return isShared && a.members.length + b.members.length > 2;
}

interface FoundEtcd {
  readonly id: string;
  readonly list: MemberListResponse;
  readonly version: string;
}

async function askMember(
  url: string,
  tls: TlsKeys,
  session: EtcdSession,
  timeout: Timeout,
): Promise<Result<FoundEtcd, RequestFailure>> {
  const client = createEtcdClient(url, tls, [url]);
  try {
    const status =
      (await inTime(requestFullStatus({ client, session }), timeout)) ?? fail(NO_ANSWER);
    if (!status.ok) return status;

    const answer = (await inTime(session.call(client, "MemberList"), timeout)) ?? fail(NO_ANSWER);
    const list = answer.ok ? readMembers(answer.value) : answer;
    if (!list.ok) {
      const { error } = list;
      if (error.kind === "learner") return list;

      const { id, leader } = status.value;
      const peers = leader === "" ? await peersAt(client, id, url) : undefined;
      if (peers !== undefined) return ok({ id, list: peers, version: await versionAt(client) });

      return fail({
        ...error,
        hasAnswered: true,
        text: `when asked for the members, ${error.text}`,
      });
    }

    return ok({ id: status.value.id, list: list.value, version: await versionAt(client) });
  } finally {
    client.close();
  }
}

/**
 * Builds a member list from the peer ids in a member's metrics. This is needed without a majority,
 * when nobody can log in to list the members. Names and addresses follow once there is a leader.
 */
async function peersAt(
  client: HttpClient,
  own: string,
  url: string,
): Promise<MemberListResponse | undefined> {
  const answer = await client.request({ path: "/metrics", isLong: true });
  const peers = answer.ok ? [...readEtcdMetrics(answer.value.text).sentBytes.keys()] : [];
  if (peers.length === 0 || peers.length > PEERS_LIMIT) return undefined;
  const members = [...new Set([own, ...peers])].map((id) => {
    const clientUrls = id === own ? [url] : [];
    return { id, name: id, clientUrls, peerUrls: [], learner: false };
  });
  return { clusterId: "", members };
}

const PEERS_LIMIT = 100;

const VERSION = objectWith({ etcdserver: TEXT });

async function versionAt(client: HttpClient): Promise<string> {
  const answer = await client.request({ path: "/version" });
  return (answer.ok ? validate(VERSION, parseJson(answer.value.text))?.etcdserver : "") ?? "";
}
