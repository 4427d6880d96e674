/** Polls the members of one quorum queue, and follows changes of its membership. */
import type { ProcessClock } from "../../../shared/clock.ts";
import { isLeader } from "../cluster-facts.ts";
import type { PolledCluster } from "../polled-cluster.ts";
import { createQueueLeadership } from "./leadership.ts";
import type { ManagementApi } from "./management-api.ts";
import type { Overview } from "./management-responses.ts";
import { buildRabbitMemberFacts } from "./member-facts.ts";
import {
  type NodeMetricsClient,
  type NodeMetricsOptions,
  type ReadFigures,
  createNodeMetricsClient,
} from "./node-metrics.ts";
import { type QueueClient, type QueueStatus, createQueueClient } from "./queue-client.ts";
import { type ClusterView, compareViews } from "./cluster-view.ts";
import {
  createCommitWatch,
  currentFigures,
  doubtAboutMembers,
  listsOnlyNodes,
  withoutStoppedMembers,
} from "./queue-health.ts";

interface RabbitClusterOptions extends Omit<NodeMetricsOptions, "node"> {
  readonly apis: readonly [ManagementApi, ...ManagementApi[]];
  /** The queue's status from the first of `apis`. */
  readonly first: QueueStatus;
  readonly overview: Overview;
  readonly hasStatisticsOff: boolean;
  readonly wallClock: () => number;
}

/** How often the addresses are listed. They change when a node joins or is reconfigured. */
const ADDRESSES_EVERY_MS = 60_000;
/** The shorter interval while an online node has no address, probably because it is starting. */
const UNLISTED_EVERY_MS = 5_000;

export function createRabbitCluster(options: RabbitClusterOptions): PolledCluster {
  const { name, tls, clock, wallClock } = options;
  const queueClient = createQueueClient(options.apis, options.first, clock);
  const clients = new Map<string, NodeMetricsClient>();
  const addresses = createAddressBook(options.overview, queueClient, clock);
  let isClosed = false;
  const partitionWatch = createPartitionCheck(queueClient, clock);
  const leadership = createQueueLeadership(options.first.leader, clock);
  const backlogOf = createCommitWatch();

  const runsSince = (node: string, since: number): boolean =>
    (clients.get(node)?.figures()?.answeredAt ?? -Infinity) >= since;

  const clusterView = (): ClusterView => {
    const views = queueClient.views();
    if (!listsOnlyNodes(addresses.version())) return compareViews(views, runsSince);
    const [first, ...others] = views;
    const rest = others.map((view) => withoutStoppedMembers(view, clients));
    return compareViews([withoutStoppedMembers(first, clients), ...rest], runsSince);
  };

  const takeOver = ({ members, leader }: QueueStatus): void => {
    for (const [node, metrics] of clients) {
      if (members.includes(node)) continue;
      metrics.close();
      clients.delete(node);
    }

    for (const node of members) {
      if (!clients.has(node)) {
        clients.set(node, createNodeMetricsClient({ node, name, tls, clock }));
      }
    }

    // If the queue is gone, forget its leader: a new queue of that name begins at term 1.
    if (queueClient.failure()?.kind === "no-queue") leadership.reset();
    leadership.update(leader, figuresOf(clients));
  };

  takeOver(options.first);
  return {
    poll() {
      const answers = queueClient.poll().map(async (answer) => {
        await answer;
        if (!isClosed) takeOver(clusterView().view);
      });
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
        isLeaderRecordStale: leadership.isOld(),
        isPartitioned: partitionWatch.isPartitioned(),
        hasStatisticsOff: options.hasStatisticsOff && addresses.isEmpty(),
        now: clock.now(),
      };

      const members = cluster.view.members.map((node) => {
        const metrics = clients.get(node) ?? NOT_ASKED_YET;
        return buildRabbitMemberFacts({ ...sources, node, metrics, address: addresses.of(node) });
      });

      const leader = members.find(isLeader)?.id;
      const symptoms = backlogOf(leader, currentFigures(clients.get(leader ?? "")));
      const doubt = listsOnlyNodes(addresses.version()) && doubtAboutMembers(cluster.view, clients);
      const unproven = { ...uncheckedIn(clients), ...(doubt && { doubt }) };

      return { at: wallClock(), program: "rabbitmq", members, symptoms, ...unproven };
    },
    close() {
      isClosed = true;
      queueClient.close();
      for (const metrics of clients.values()) metrics.close();
    },
  };
}

/**
 * Notes a node whose metrics time out: it may be frozen, and still be listed as online for a
 * minute. If all nodes time out, a firewall is more likely, so nothing is noted.
 */
function uncheckedIn(clients: ReadonlyMap<string, NodeMetricsClient>): { unchecked?: string } {
  const late = [...clients].filter(([, metrics]) => metrics.failure()?.why.kind === "timeout");
  if (late[0] === undefined || late.length === clients.size) return {};
  return { unchecked: `${late[0][0]} doesn't answer at its Prometheus port` };
}

function createAddressBook(first: Overview, queueClient: QueueClient, clock: ProcessClock) {
  let { addresses, version } = first;
  let listedAt = clock.now();
  let isListing = false;

  const list = async (): Promise<void> => {
    isListing = true;
    listedAt = clock.now();
    const overview = await queueClient.api().overview();
    isListing = false;
    if (!overview.ok) return;

    version = overview.value.version;
    // A stopped node is missing in the list and keeps its last address.
    const { members } = queueClient.status();
    const known = [...addresses].filter(([node]) => members.includes(node));
    addresses = new Map([...known, ...overview.value.addresses]);
  };

  return {
    of: (node: string) => addresses.get(node),
    /** The RabbitMQ version of the node that listed the addresses. It changes with an upgrade. */
    version: () => version,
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

/** Stands in for the metrics of a new member that has not been polled yet. */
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

/**
 * How often to check for a partition, after which nodes may name different leaders until they
 * restart. This can be rare, because RabbitMQ reports a partition until it is repaired.
 */
const PARTITIONS_EVERY_MS = 5_000;

function createPartitionCheck(queueClient: QueueClient, clock: ProcessClock) {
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
    poll: () => (isAsking || clock.now() - askedAt < PARTITIONS_EVERY_MS ? undefined : request()),
    /** The last known answer. Always false for users who may not see the nodes. */
    isPartitioned: () => isPartitioned,
  };
}
