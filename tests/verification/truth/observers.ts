/** The kinds of observer that stand between a cluster and the page. */
import type { NodeId } from "#classroom/core/raft/index.ts";
import type { ClusterObserver } from "./cluster-observer.ts";
import { type EtcdPorts, EtcdView } from "./etcd-view.ts";
import type { Pick } from "./faults.ts";
import { NatsView } from "./nats-view.ts";
import type { Page } from "./page.ts";
import { type PfsdHabits, PfsdView } from "./pfsd-view.ts";
import { RabbitmqView, TICK_MS } from "./rabbitmq-view.ts";
import { RelayView } from "./relay-view.ts";

export interface ObserverKind {
  readonly name: string;
  /** A claim may stay false for so long, because nobody can notice sooner. */
  readonly noticesWithinMs: number;
  /** "Not known" is always true: it must say who leads for at least this share of the time. */
  readonly knowsLeader: number;
  /** Its system's leaders go on leading when they are cut off from the majority. */
  readonly hasStubbornLeaders?: true;
  create(pick: Pick, nodes: number, page: Page): ClusterObserver;
}

const pfsd = (
  name: string,
  knowsLeader: number,
  habits: PfsdHabits | ((pick: Pick) => PfsdHabits),
): ObserverKind => ({
  name,
  // A node misses another one after 3 s. A page misses its exporter after 2.5 pauses of 1 s, or
  // after 6 s before it knows the pace.
  noticesWithinMs: 7_000,
  knowsLeader,
  create: (pick, nodes, page) =>
    new PfsdView(pick(1, nodes), typeof habits === "function" ? habits(pick) : habits, page),
});

const etcd = (
  name: string,
  ports: (pick: Pick, nodes: number) => Omit<EtcdPorts, "keepsConnections">,
): ObserverKind => ({
  name,
  // The bridge reads the leader's metrics every 6 s, and needs two readings to miss a member's
  // replies.
  noticesWithinMs: 13_000,
  knowsLeader: 0.8,
  create: (pick, nodes, page) =>
    new EtcdView(nodes, { ...ports(pick, nodes), keepsConnections: pick(0, 1) === 1 }, page),
});

const nats = (
  name: string,
  closed: (pick: Pick, nodes: number) => ReadonlySet<NodeId>,
): ObserverKind => ({
  name,
  // A leader misses a member after 5 s. Without one, members say nothing of each other: only after
  // 10 s in which none has a leader they may be cut off, and they lose the last one some time after
  // the network broke.
  noticesWithinMs: 18_000,
  knowsLeader: 0.8,
  create: (pick, nodes, page) => new NatsView(nodes, closed(pick, nodes), page),
});

const rabbitmq = (
  name: string,
  apis: (pick: Pick, nodes: number) => readonly NodeId[],
): ObserverKind => ({
  name,
  noticesWithinMs: TICK_MS + 3_000,
  knowsLeader: 0.7,
  hasStubbornLeaders: true,
  create: (pick, nodes, page) => new RabbitmqView(apis(pick, nodes), page),
});

function relayView(pick: Pick, page: Page, isPageLate: boolean): RelayView {
  const endsAtMs = pick(5_000, 100_000);
  const faults = {
    endsAtMs,
    restartsAtMs: pick(0, 1) === 1 ? endsAtMs + pick(1_000, 30_000) : undefined,
    restartsEmpty: pick(0, 1) === 1,
    pageOpensAtMs: isPageLate ? endsAtMs + pick(-5_000, 20_000) : 0,
    pageBreaksAtMs: pick(5_000, 120_000),
  };
  return new RelayView(faults, page);
}

const NONE: ReadonlySet<NodeId> = new Set();

/** One node, up to all but one. */
function some(pick: Pick, nodes: number): ReadonlySet<NodeId> {
  const count = pick(1, nodes - 1);
  return new Set(Array.from({ length: count }, () => pick(1, nodes)));
}

const OBSERVERS = [
  pfsd("pfsd", 0.65, { firstState: "full" }),
  pfsd("pfsd without a state", 0.6, { firstState: "missing" }),
  pfsd("pfsd with an empty state", 0.6, { firstState: "empty" }),
  pfsd("pfsd with unknown nodes", 0.6, { firstState: "unknown" }),
  pfsd("pfsd that ends with its leader", 0.15, { firstState: "full", endsWithLeader: true }),
  pfsd("pfsd whose stream is taken", 0.2, (pick) => ({
    firstState: "full",
    isTakenAtMs: pick(5_000, 100_000),
  })),
  etcd("etcd bridge", () => ({ closed: NONE, slow: NONE })),
  etcd("etcd bridge, closed ports", (pick, nodes) => ({ closed: some(pick, nodes), slow: NONE })),
  etcd("etcd bridge, slow members", (pick, nodes) => ({ closed: NONE, slow: some(pick, nodes) })),
  etcd("etcd bridge, stale members", (pick, nodes) => ({
    closed: NONE,
    slow: NONE,
    stale: { members: some(pick, nodes), fromMs: pick(0, 100_000) },
  })),
  nats("NATS bridge", () => NONE),
  nats("NATS bridge, closed ports", some),
  rabbitmq("RabbitMQ bridge, all nodes asked", (_pick, nodes) => [1, 2, 3, 4, 5].slice(0, nodes)),
  rabbitmq("RabbitMQ bridge, one node asked", (pick, nodes) => [pick(1, nodes)]),
  {
    name: "relay that lost its exporter",
    noticesWithinMs: 3_000,
    knowsLeader: 0.4,
    create: (pick, _nodes, page) => relayView(pick, page, false),
  },
  {
    name: "relay that greets a late page",
    noticesWithinMs: 3_000,
    knowsLeader: 0.05,
    create: (pick, _nodes, page) => relayView(pick, page, true),
  },
] as const satisfies readonly ObserverKind[];

/** Those whose names contain the text. */
export function observersNamed(text: string): readonly ObserverKind[] {
  return OBSERVERS.filter(({ name }) => name.includes(text));
}
