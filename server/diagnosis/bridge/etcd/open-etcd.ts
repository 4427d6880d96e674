/** Finds an etcd cluster from the user's URLs, and polls it. */
import { type Result, fail, ok, parseJson } from "../../../../src/core/base/index.ts";
import type { Bridge, BridgeFlags, OpenBridgeOptions } from "../bridge.ts";
import { type CredentialFlags, readCredentials } from "../client/credentials.ts";
import { parseEndpoints } from "../client/endpoint.ts";
import { NO_ANSWER, type RequestFailure } from "../client/failure.ts";
import type { HttpClient, TlsKeys } from "../client/http-client.ts";
import { TEXT, objectWith, validate } from "../client/json.ts";
import { type Patience, SILENT_AFTER_MS, inTime } from "../client/pacing.ts";
import { type MemberFacts, byMemberName } from "../cluster-facts.ts";
import { DIFFERENT_CLUSTERS, findCluster } from "../find-cluster.ts";
import { type PolledCluster, createPollingBridge } from "../polled-cluster.ts";
import { ETCD_ENDPOINT, createEtcdClient } from "./etcd-client.ts";
import { readEtcdMetrics } from "./etcd-metrics.ts";
import { type MemberListResponse, readMembers } from "./etcd-responses.ts";
import { isMissed, memberFactsOf, peerLinksOf } from "./member-facts.ts";
import { isAnswering } from "./member-report.ts";
import { requestFullStatus } from "./member-status.ts";
import { type OnMemberAnswer, areMetricsDue } from "./member.ts";
import { createAlarmReader } from "./problems/alarms.ts";
import { createOutsiderWatch, withOutsiders } from "./problems/outsiders.ts";
import { createShutOutWatch } from "./problems/shut-out.ts";
import { createDiskWatch } from "./problems/slow-disks.ts";
import { EtcdRoster, type RosterOptions, bestInformed } from "./roster.ts";
import { type EtcdSession, createEtcdSession } from "./session.ts";

export async function openEtcd(
  options: OpenBridgeOptions<BridgeFlags & CredentialFlags>,
): Promise<Result<Bridge, string>> {
  const { flags, environment, clock, wallClock, patienceMs } = options;
  const urls = parseEndpoints(options.urls, flags, ETCD_ENDPOINT);
  if (!urls.ok) return urls;
  const secrets = await readCredentials(flags, environment, "etcd");
  if (!secrets.ok) return secrets;
  const { tls, user } = secrets.value;
  const session = createEtcdSession(clock, user);
  // On a busy machine, loading these would use up the time that a member has to answer.
  await Promise.all([import("./etcd-messages.ts"), import("@grpc/grpc-js")]);
  const search = await findCluster({
    targets: urls.value.map((url) => ({ url })),
    ask: ({ url }) => askMember(url, tls, session, options),
    conflictOf: (a, b) => (areRelated(a.list, b.list) ? undefined : DIFFERENT_CLUSTERS),
    triesTwice: patienceMs !== undefined,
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
  const cluster = createEtcdCluster(roster, patienceMs !== undefined);
  await inTime(Promise.all(cluster.poll()), { clock, patienceMs: patienceMs && SILENT_AFTER_MS });
  return ok(
    createPollingBridge(cluster, options, (_count, members) => ({
      origin: { kind: "etcd", name: list.clusterId, ...(version !== "" && { version }) },
      title: `${`etcd ${version}`.trim()}, ${members}`,
      complaints,
    })),
  );
}

/** A member that was set up wrongly has another cluster id, and an address in our member list. */
function areRelated(a: MemberListResponse, b: MemberListResponse): boolean {
  if (a.clusterId === b.clusterId || a.clusterId === "" || b.clusterId === "") return true;
  const urls = new Set(a.members.flatMap(({ peerUrls }) => peerUrls));
  const isShared = b.members.some(({ peerUrls }) => peerUrls.some((url) => urls.has(url)));
  // Any two single servers may have the default address.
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
  patience: Patience,
): Promise<Result<FoundEtcd, RequestFailure>> {
  const client = createEtcdClient(url, tls, [url]);
  try {
    const status =
      (await inTime(requestFullStatus({ client, session }), patience)) ?? fail(NO_ANSWER);
    if (!status.ok) return status;
    const answer = (await inTime(session.call(client, "MemberList"), patience)) ?? fail(NO_ANSWER);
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
 * Without a majority nobody can log in to list the members. The metrics still have the ids of those
 * with which the member has talked; names and addresses follow once there is a leader.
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

// Polls an etcd cluster: its members, and whatever shows why some of them fail.

function createEtcdCluster(options: RosterOptions, isShortLook = false): PolledCluster {
  const { session, clock, wallClock, tls } = options;
  const roster = new EtcdRoster(options);
  const alarms = createAlarmReader(session, clock);
  const outsiders = createOutsiderWatch(tls, clock);
  const shutOut = createShutOutWatch(clock);
  const slowDisks = createDiskWatch();
  let lost: ReadonlySet<string> = new Set();

  const onAnswer: OnMemberAnswer = async (member, client) => {
    await roster.answered(member.report(), client);
    const report = member.report();
    const all = roster.reports();
    if (bestInformed(all)?.listed.id === report.listed.id) await alarms.read(report, client);
    if (areMetricsDue(report, all, clock.now(), isShortLook)) await member.readMetrics(client);
  };
  return {
    poll() {
      outsiders.poll(roster.otherAddresses());
      for (const outsider of outsiders.settled()) roster.meet(outsider);
      const all = roster.reports();
      const missed = all.filter((report) => lost.has(report.listed.id) || isMissed(report, all));
      const best = bestInformed(all);
      shutOut.poll(missed, best?.status?.role === "leader" ? best : undefined);
      return roster.members().flatMap((member) => member.poll(onAnswer) ?? []);
    },
    facts() {
      const at = wallClock();
      const reports = roster.reports();
      // If none of the members is left, the cluster that answers may be its successor.
      const refused = reports.some(isAnswering) ? shutOut.symptoms(roster.clusterId, at) : [];
      const runsSince = (id: string): number | undefined =>
        refused.some(({ members }) => members.includes(id)) ? -Infinity : shutOut.runsSince(id);
      const all = reports.map((each) => ({ ...each, runsSince: runsSince(each.listed.id) }));
      const listed = all.map((report) =>
        Object.assign(memberFactsOf(report, all, clock.now()), peerLinksOf(report, all)),
      );
      // A member stays lost while those who missed it are slow to answer.
      const isLost = (member: MemberFacts): boolean =>
        member.silent === undefined
          ? mayBeCutOff(member)
          : member.condition !== "running" &&
            (member.condition !== undefined || lost.has(member.id));
      lost = new Set(listed.filter(isLost).map(({ id }) => id));
      const both = withOutsiders(listed, outsiders.settled(), roster);
      const symptoms = [
        ...roster.symptoms(),
        ...alarms.symptoms(),
        ...refused,
        ...slowDisks(all, at),
        ...both.symptoms,
      ];
      return {
        ...both,
        at,
        program: "etcd",
        name: roster.clusterId,
        members: both.members.toSorted(byMemberName),
        symptoms,
      };
    },
    close() {
      for (const each of [roster, outsiders, shutOut]) each.close();
    },
  };
}

function mayBeCutOff({ condition }: MemberFacts): boolean {
  return condition === "isolated" || condition === "unclear";
}
