/** Shows the page what the RabbitMQ bridge makes of the answers of some nodes. */
import { buildRabbitMemberFacts } from "#server/diagnosis/bridge/rabbitmq/member-facts.ts";
import type { QueueView } from "#server/diagnosis/bridge/rabbitmq/queue-client.ts";
import { compareViews } from "#server/diagnosis/bridge/rabbitmq/cluster-view.ts";
import type { NodeId } from "#classroom/core/raft/index.ts";
import { type World, hostOf } from "#classroom/core/simulation/index.ts";
import { BridgeReporter } from "./bridge-reporter.ts";
import type { ClusterObserver } from "./cluster-observer.ts";
import { Contacts } from "./contacts.ts";
import { nameOf } from "./node-name.ts";
import type { Page } from "./page.ts";
import { byNewestLog, canTalk, hasEnded } from "./truth.ts";

/** After so long a node misses another one (`net_ticktime`; a minute by default). */
export const TICK_MS = 8_000;

export class RabbitmqView implements ClusterObserver {
  readonly viewer = undefined;
  readonly #apis: readonly NodeId[];
  readonly #reporter: BridgeReporter;
  readonly #contacts = new Contacts();
  /** Each node's record of the leader, which a new leader writes to all that it reaches. */
  readonly #records = new Map<NodeId, NodeId>();
  readonly #views = new Map<NodeId, QueueView>();

  constructor(apis: readonly NodeId[], page: Page) {
    this.#apis = apis;
    this.#reporter = new BridgeReporter(page, "rabbitmq");
  }

  look(world: World, ms: number): void {
    this.#contacts.look(world, ms);
    this.#spreadRecords(world);

    for (const id of this.#apis) {
      if (hostOf(world, id)?.status === "running") {
        this.#views.set(id, this.#viewOf(id, world, ms));
      } else {
        this.#views.delete(id);
      }
    }

    const [first, ...others] = this.#apis.flatMap((id) => this.#views.get(id) ?? []);
    // Without an answer the page hears nothing new.
    if (first === undefined) return;

    const cluster = compareViews([first, ...others], () => false);
    const members = cluster.view.members.map((node) =>
      buildRabbitMemberFacts({
        node,
        cluster,
        queueFailure: undefined,
        metrics: { figures: nothing, failure: nothing, answeredAt: nothing },
        leaderTerm: undefined,
        isLeaderRecordStale: false,
        isPartitioned: false,
        address: undefined,
        hasStatisticsOff: true,
        now: ms,
      }),
    );

    this.#reporter.report({ at: ms, members });
  }

  #spreadRecords(world: World): void {
    const leaders = world.hosts
      .filter(({ raft, status }) => status === "running" && raft.role === "leader")
      .toSorted((a, b) => a.raft.term - b.raft.term);
    for (const { id: leader } of leaders) {
      for (const { id } of world.hosts) {
        if (id === leader || canTalk(world, leader, id)) this.#records.set(id, leader);
      }
    }
  }

  #viewOf(id: NodeId, world: World, ms: number): QueueView {
    const before = this.#views.get(id);
    // The members are in the queue's record, which a node takes over from those that it reaches.
    const reached = world.hosts.filter((other) => other.id === id || canTalk(world, id, other.id));
    const voters = reached.toSorted(byNewestLog)[0]?.raft.membership.voters ?? [];
    const all = voters.map(nameOf);

    const near = world.hosts.filter(
      (other) =>
        voters.includes(other.id) &&
        !hasEnded(other) &&
        this.#contacts.age(id, other.id, ms) < TICK_MS,
    );

    const online = new Set(near.map((other) => nameOf(other.id)));
    const record = this.#records.get(id);
    const leader = record !== undefined && online.has(nameOf(record)) ? nameOf(record) : undefined;
    const lost = all.filter((node) => !online.has(node));
    const isSame = before !== undefined && before.leader === leader;

    return {
      members: all,
      online,
      ...(leader !== undefined && { leader }),
      askedAt: ms,
      answeredAt: ms,
      leaderSince: isSame ? before.leaderSince : ms,
      lostSince: new Map(lost.map((node) => [node, before?.lostSince.get(node) ?? ms])),
    };
  }
}

const nothing = (): undefined => undefined;
