/** All members of one quorum queue, followed as they change. */
import type { Clock } from "../../shared/clock.ts";
import type { PolledCluster } from "../polled-cluster.ts";
import { type ClusterView, compareViews } from "./cluster-view.ts";
import { createQueueLeadership } from "./leadership.ts";
import type { ManagementApi } from "./management-api.ts";
import { memberFacts } from "./member-facts.ts";
import {
  type NodeMetricsClient,
  type NodeMetricsOptions,
  type ReadFigures,
  createNodeMetricsClient,
} from "./node-metrics-client.ts";
import { type QueueClient, type QueueStatus, createQueueClient } from "./queue-client.ts";
import type { NodeAddresses } from "./rabbitmq-responses.ts";

export interface RabbitClusterOptions extends Omit<NodeMetricsOptions, "node"> {
  readonly apis: readonly [ManagementApi, ...ManagementApi[]];
  /** The first API's response. */
  readonly first: QueueStatus;
  readonly addresses: NodeAddresses;
  readonly hasStatisticsOff: boolean;
  readonly wallClock: () => number;
}

/** Addresses change when a node joins, or restarts with another configuration. */
const ADDRESSES_EVERY_MS = 60_000;
/** A node without an address is starting, or the user may not see the nodes. */
const UNLISTED_EVERY_MS = 5_000;

export function createRabbitCluster(options: RabbitClusterOptions): PolledCluster {
  const { name, tls, clock, wallClock } = options;
  const queueClient = createQueueClient(options.apis, options.first, clock);
  const clients = new Map<string, NodeMetricsClient>();
  const addresses = createAddressBook(options.addresses, queueClient, clock);
  let isClosed = false;
  const partitionWatch = createPartitionWatch(queueClient, clock);
  const leadership = createQueueLeadership(options.first.leader, clock);

  const runsSince = (node: string, since: number): boolean =>
    (clients.get(node)?.figures()?.answeredAt ?? -Infinity) >= since;
  const clusterView = (): ClusterView => compareViews(queueClient.views(), runsSince);

  const takeOver = ({ members, leader }: QueueStatus): void => {
    for (const [node, metrics] of clients) {
      if (members.includes(node)) continue;
      metrics.close();
      clients.delete(node);
    }
    for (const node of members) {
      if (!clients.has(node))
        clients.set(node, createNodeMetricsClient({ node, name, tls, clock }));
    }
    // A new queue begins at term 1.
    if (queueClient.failure()?.kind === "no-queue") leadership.reset();
    leadership.update(leader, figuresOf(clients));
  };
  takeOver(options.first);
  return {
    poll() {
      const answers = queueClient
        .poll()
        .map((answer) => answer.then(() => void (isClosed || takeOver(clusterView().view))));
      addresses.refresh();
      const own = [...clients].flatMap(
        ([node, metrics]) => metrics.poll(addresses.of(node)?.metrics) ?? [],
      );
      const partitions = partitionWatch.poll();
      return [...answers, ...own, ...(partitions === undefined ? [] : [partitions])];
    },
    facts() {
      const cluster = clusterView();
      const sources = {
        cluster,
        queueFailure: queueClient.failure()?.text,
        leaderTerm: leadership.leaderTerm(),
        isOld: leadership.isOld(),
        isPartitioned: partitionWatch.isPartitioned(),
        hasStatisticsOff: options.hasStatisticsOff && addresses.isEmpty(),
        now: clock.now(),
      };
      const members = cluster.view.members.map((node) => {
        const metrics = clients.get(node) ?? NOT_ASKED_YET;
        return memberFacts({ ...sources, node, metrics, address: addresses.of(node) });
      });
      return { at: wallClock(), program: "rabbitmq", members, ...uncheckedIn(clients) };
    },
    close() {
      isClosed = true;
      queueClient.close();
      for (const metrics of clients.values()) metrics.close();
    },
  };
}

/** The cluster lists a frozen node as online for a minute. A firewall would hide all nodes. */
function uncheckedIn(clients: ReadonlyMap<string, NodeMetricsClient>): { unchecked?: string } {
  const late = [...clients].filter(([, metrics]) => metrics.failure()?.why.kind === "timeout");
  if (late[0] === undefined || late.length === clients.size) return {};
  return { unchecked: `${late[0][0]} doesn't answer at its Prometheus port` };
}

function createAddressBook(first: NodeAddresses, queueClient: QueueClient, clock: Clock) {
  let addresses = first;
  let listedAt = clock.now();
  let isListing = false;
  const list = async (): Promise<void> => {
    isListing = true;
    listedAt = clock.now();
    const overview = await queueClient.api().overview();
    isListing = false;
    if (!overview.ok) return;
    // A stopped node is missing in the list and keeps its last address.
    const { members } = queueClient.status();
    const known = [...addresses].filter(([node]) => members.includes(node));
    addresses = new Map([...known, ...overview.value.addresses]);
  };
  return {
    of: (node: string) => addresses.get(node),
    isEmpty: () => addresses.size === 0,
    /** Lists the addresses again if it is time. Polls do not wait for it. */
    refresh() {
      const { online } = queueClient.status();
      const isMissing = addresses.size > 0 && [...online].some((node) => !addresses.has(node));
      const every = isMissing ? UNLISTED_EVERY_MS : ADDRESSES_EVERY_MS;
      if (!isListing && clock.now() - listedAt >= every) void list();
    },
  };
}

/** For a new member that has not been polled yet. */
const NOT_ASKED_YET = {
  figures: () => undefined,
  failure: () => undefined,
  answeredAt: () => undefined,
};

function figuresOf(
  clients: ReadonlyMap<string, NodeMetricsClient>,
): ReadonlyMap<string, ReadFigures> {
  const figures = new Map<string, ReadFigures>();
  for (const [node, metrics] of clients) {
    const own = metrics.figures();
    if (own !== undefined) figures.set(node, own);
  }
  return figures;
}

// Checks for a partition, after which nodes may name different leaders until they restart.

/** A partition is reported until somebody repairs it. */
const EVERY_MS = 5_000;

function createPartitionWatch(queueClient: QueueClient, clock: Clock) {
  let isPartitioned = false;
  let askedAt = -Infinity;
  let isAsking = false;
  const request = async (): Promise<void> => {
    isAsking = true;
    askedAt = clock.now();
    const answer = await queueClient.api().partitions();
    isAsking = false;
    if (answer.ok) isPartitioned = answer.value;
  };
  return {
    /** Sends the request if it is time and none is pending. */
    poll: () => (isAsking || clock.now() - askedAt < EVERY_MS ? undefined : request()),
    /** The last known answer. Always false for users who may not see the nodes. */
    isPartitioned: () => isPartitioned,
  };
}
