/** Finds a quorum queue from the user's URLs, and polls its members. */
import { type Result, displayText, fail, ok } from "#viewer/core/base/index.ts";
import type { ProcessClock } from "../../../shared/clock.ts";
import type { Bridge, BridgeFlags, OpenBridgeOptions } from "../bridge.ts";
import { type CredentialFlags, readCredentials } from "../client/credentials.ts";
import { type EndpointKind, parseEndpoints } from "../client/endpoint.ts";
import { NO_ANSWER, type RequestFailure } from "../client/failure.ts";
import { inTime } from "../client/pacing.ts";
import { DIFFERENT_CLUSTERS, findCluster } from "../find-cluster.ts";
import { createPollingBridge } from "../polled-cluster.ts";
import { type ManagementApi, type QueueName, createManagementApi } from "./management-api.ts";
import type { Overview } from "./management-responses.ts";
import { type QueueStatus, isOtherQueue } from "./queue-client.ts";
import { createRabbitCluster } from "./rabbit-cluster.ts";

export interface RabbitFlags extends BridgeFlags, CredentialFlags {
  readonly queue?: string;
  readonly vhost: string;
}

export async function openRabbit(
  options: OpenBridgeOptions<RabbitFlags>,
): Promise<Result<Bridge, string>> {
  const { flags, environment, clock, wallClock } = options;
  const urls = parseEndpoints(options.urls, flags, RABBITMQ_ENDPOINT);
  if (!urls.ok) return urls;
  if (flags.queue === undefined) return fail("Name a quorum queue of RabbitMQ with --queue.");

  const secrets = await readCredentials(flags, environment, "rabbitmq");
  if (!secrets.ok) return secrets;

  const { tls, user } = secrets.value;
  const name = { vhost: flags.vhost, queue: flags.queue };
  const apis = urls.value.map((url) =>
    createManagementApi(url, { name, tls, ...(user && { user }) }),
  );

  const search = await findCluster({
    targets: apis.map((api) => ({ url: api.url, api })),
    ask: async ({ api }) => (await inTime(askNode(api, name, clock), options)) ?? fail(NO_ANSWER),
    conflictOf: (a, b) => (isOtherQueue(a.status, b.status) ? DIFFERENT_CLUSTERS : undefined),
    hasAnswered: options.hasAnswered,
    notFound: "No quorum queue was found.",
    advice: { "unusable-queue": "Check --queue and --vhost.", timeout: HANGS },
    checkAddress:
      "Check the address. It must be a management URL, usually on port 15672, of a node with " +
      "the rabbitmq_management plugin enabled.",
  });
  if (!search.ok) {
    for (const api of apis) api.close();
    return search;
  }

  const { found, complaints: failures } = search.value;
  const [first, ...rest] = found;

  // URLs that failed are tried last, because they may answer later.
  const others = apis.filter((api) => !found.some((each) => each.api === api));
  const { addresses } = (found.find(({ overview }) => overview.addresses.size > 0) ?? first)
    .overview;
  const hasStatisticsOff = addresses.size === 0 && (await first.api.hasStatisticsOff());
  const { version } = first.overview;

  const cluster = createRabbitCluster({
    apis: [first.api, ...rest.map(({ api }) => api), ...others],
    first: first.status,
    overview: { version, addresses },
    hasStatisticsOff,
    name,
    tls,
    clock,
    wallClock,
  });

  // The start does not wait for members whose figures can't be reached.
  await inTime(Promise.all(cluster.poll()), { clock, timeoutMs: FIRST_FIGURES_MS });
  const queue = displayText(flags.queue);
  const complaints = hasStatisticsOff
    ? [...failures, `${first.api.url} ${STATISTICS_OFF}`]
    : failures;

  return ok(
    createPollingBridge(cluster, options, (_count, members) => ({
      origin: { kind: "rabbitmq", name: queue, version },
      title: `RabbitMQ ${version}, queue ${queue}, ${members}`,
      complaints,
    })),
  );
}

/** How long the start waits for the members' own figures. */
const FIRST_FIGURES_MS = 1_000;

const HANGS =
  "The API also hangs while any other node is frozen, for about a minute. If the address is " +
  "right, run on each node: rabbitmq-diagnostics ping";

const STATISTICS_OFF =
  "has statistics disabled, so terms and indexes are not shown. Set " +
  "management_agent.disable_metrics_collector = false in rabbitmq.conf on every node (the " +
  "official image sets it to true in /etc/rabbitmq/conf.d), and restart them.";

/** The management API, whose URL may have a base path (`management.path_prefix`). */
const RABBITMQ_ENDPOINT: EndpointKind = {
  server: "a RabbitMQ management API",
  port: "15672",
  hasPath: true,
};

interface FoundQueue {
  readonly overview: Overview;
  readonly status: QueueStatus;
}

async function askNode(
  api: ManagementApi,
  { vhost, queue }: QueueName,
  clock: ProcessClock,
): Promise<Result<FoundQueue, RequestFailure>> {
  const overview = await api.overview();
  if (!overview.ok) return overview;

  const askedAt = clock.now();
  const answer = await api.queue();
  if (!answer.ok) {
    const { text, kind } = answer.error;
    const name = `queue "${displayText(queue)}" in the virtual host "${displayText(vhost)}"`;
    return fail({
      text: kind === "no-queue" ? `it has no ${name}` : `when asked for the ${name}, ${text}`,
      kind: kind === "login" ? kind : "unusable-queue",
    });
  }

  const status = { ...answer.value, askedAt, answeredAt: clock.now() };
  return ok({ overview: overview.value, status });
}
