/** Finds a Raft group of NATS servers from the URLs that a user wrote. */
import { type Result, displayText, fail, ok } from "#viewer/core/base/index.ts";
import type { Bridge, BridgeFlags, OpenBridgeOptions } from "../bridge.ts";
import { type TlsFlags, readTls } from "../client/credentials.ts";
import { type EndpointKind, parseEndpoints } from "../client/endpoint.ts";
import { NO_ANSWER, type RequestFailure } from "../client/failure.ts";
import { inTime } from "../client/pacing.ts";
import { definedFields } from "#viewer/core/base/schemas.ts";
import { DIFFERENT_CLUSTERS, findCluster } from "../find-cluster.ts";
import { createPollingBridge } from "../polled-cluster.ts";
import { createNatsCluster, isUnnamed } from "./nats-cluster.ts";
import type { NatsServerStatus, WatchedGroup } from "./server-status.ts";
import { BYTES_PER_SECOND, type NatsServer, createNatsServer } from "./server.ts";
import { createStreamWatch } from "./stream-watch.ts";

export interface NatsFlags extends TlsFlags {
  readonly stream?: string;
  readonly account?: string;
}

export async function openNats(
  options: OpenBridgeOptions<BridgeFlags & NatsFlags>,
): Promise<Result<Bridge, string>> {
  const { flags, clock, wallClock } = options;
  const { stream, account } = flags;
  if (account !== undefined && stream === undefined) {
    return fail("--account only works together with --stream.");
  }

  const urls = parseEndpoints(options.urls, flags, NATS_ENDPOINT);
  if (!urls.ok) return urls;

  const tls = await readTls(flags);
  if (!tls.ok) return tls;

  let watched: WatchedGroup = definedFields({ stream, account });
  const servers = urls.value.map((url) =>
    createNatsServer({ url, watched: () => watched, tls: tls.value, clock, wallClock }),
  );
  const streams = stream === undefined ? createStreamWatch(servers, clock) : undefined;
  const cluster = createNatsCluster(servers, wallClock, streams);
  await inTime(Promise.all(cluster.poll()), options);

  const search = await findCluster({
    targets: servers.map((server) => ({ url: server.url, server })),
    ask: ({ server }) => Promise.resolve(firstAnswerOf(server)),
    conflictOf: (a, b) => conflictOf(a.status, b.status),
    hasAnswered: options.hasAnswered,
    notFound: "No NATS Raft group was found.",
    advice: {
      "several-accounts": "Choose one with --account.",
      "no-jetstream": "Give the URLs of clustered servers that run JetStream.",
      "no-replica": streamAdvice(watched),
    },
    checkAddress: "Check the address. It must be a monitoring URL, usually on port 8222.",
  });
  if (!search.ok) {
    cluster.close();
    return search;
  }

  const { found } = search.value;
  const { status: first } = found.find(({ status }) => status.own.role === "leader") ?? found[0];

  const complaints = [
    ...search.value.complaints,
    ...found.flatMap(({ server }) => slowdownOf(server)),
  ];

  // From now on only this account's stream counts, even if another account adds one of that name.
  if (stream !== undefined) watched = { stream, accountId: first.account };
  const { identity, clusterName } = first;
  const version = displayText(identity.version);
  const shown = displayText(stream ?? "");
  const of = displayText(clusterName);
  const group = stream === undefined ? `meta group of ${of}` : `stream ${shown} of ${of}`;

  const bridge = createPollingBridge(cluster, options, (size, members) => {
    const known = cluster.facts().members.filter((member) => !isUnnamed(member)).length;
    const advice = "Add the URLs of the others, or of the leader.";

    return {
      origin: {
        kind: "nats",
        name: stream === undefined ? of : `${of} > ${shown}`,
        ...(version !== "" && { version }),
      },
      title: `${`NATS ${version}`.trim()}, ${group}, ${members}`,
      complaints:
        known < size
          ? [...complaints, `Found only ${known} of ${size} members. ${advice}`]
          : complaints,
    };
  });

  return ok(bridge);
}

/** The monitoring endpoint, whose URL may have a base path (`http_base_path`). */
const NATS_ENDPOINT: EndpointKind = {
  server: "a NATS server",
  port: "8222",
  hasPath: true,
  isOpen: true,
};

function firstAnswerOf(
  server: NatsServer,
): Result<{ readonly status: NatsServerStatus }, RequestFailure> {
  const status = server.status();
  if (status === undefined) return fail(server.failure() ?? NO_ANSWER);
  if (status.isMember) return ok({ status });
  return fail({ text: status.own.remark ?? "no replica", kind: "no-replica" });
}

/** Warns if a server's first response alone used up its byte budget. */
function slowdownOf({ url, bytes }: NatsServer): readonly string[] {
  const seconds = Math.round(bytes() / BYTES_PER_SECOND);
  return seconds < 1 ? [] : [`${url} has many streams; polling every ${seconds} s.`];
}

function streamAdvice({ stream = "", account }: WatchedGroup): string {
  const owner = account === undefined ? "" : ` and the account ${displayText(account)}`;
  return `Check the name of the stream ${displayText(stream)}${owner}, or list more servers.`;
}

function conflictOf(a: NatsServerStatus, b: NatsServerStatus): string | undefined {
  if (a.id === b.id && a.identity.serverId !== b.identity.serverId) {
    const name = displayText(a.identity.name);
    return `are two servers with the same name, ${name}. JetStream needs unique names.`;
  }
  if (a.account !== b.account) {
    return "have that stream in different accounts. Choose one with --account.";
  }
  return isForeign(a, b) && isForeign(b, a) ? DIFFERENT_CLUSTERS : undefined;
}

/** True if `a` knows all members of its group, and `b` is none of them. */
function isForeign(a: NatsServerStatus, b: NatsServerStatus): boolean {
  return a.isWhole && a.id !== b.id && a.others.every(({ id }) => id !== b.id);
}
