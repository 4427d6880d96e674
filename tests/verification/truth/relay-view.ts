/** An exporter that sees every node and link, behind the real relay: its stream ends, and may restart. */
import type { ExporterHandlers } from "#server/exporter/exporter-client.ts";
import { RelayFeed } from "#server/relay/feed.ts";
import { RelayHub } from "#server/relay/relay-hub.ts";
import { createRelayLog } from "#server/relay/relay-log.ts";
import { Upstream } from "#server/relay/upstream.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { ClusterReporter, type World } from "#classroom/core/simulation/index.ts";
import { brokenEnd } from "../../support/relay/simulated-exporter.ts";
import type { ClusterObserver } from "./cluster-observer.ts";
import type { Page } from "./page.ts";
import { RelayBrowser } from "./relay-browser.ts";
import { WorldClock } from "./world-clock.ts";

export interface RelayFaults {
  readonly endsAtMs: number;
  /** Its connection closed, and it listens again at this time. Otherwise it hangs for good. */
  readonly restartsAtMs: number | undefined;
  /** After the restart it sends an empty `state`, and then only changes. */
  readonly restartsEmpty: boolean;
  readonly pageOpensAtMs: number;
  /** The connection between page and relay breaks once. */
  readonly pageBreaksAtMs: number;
}

const EXPORTER = "ws://exporter/";

export class RelayView implements ClusterObserver {
  readonly viewer = undefined;
  readonly #faults: RelayFaults;
  readonly #clock = new WorldClock();
  readonly #reporter = new ClusterReporter({ reportsCuts: true });
  /** The last report of each node, as text. */
  #sent: ReadonlyMap<string, string> = new Map();
  #sentCuts = "";
  #connection: ExporterHandlers | undefined;
  #isOpen = false;

  constructor(faults: RelayFaults, page: Page) {
    this.#faults = faults;
    const clock = this.#clock;
    const log = createRelayLog("text", () => undefined);
    const feed = new RelayFeed({ name: "relay", exporter: () => upstream.link() });
    const hub = new RelayHub({ feed, clock, log });

    const upstream: Upstream = new Upstream({
      url: EXPORTER,
      loggedUrl: EXPORTER,
      clock,
      log,
      random: () => 0.5,
      connect: (_url, handlers) => {
        this.#connection = handlers;
        this.#isOpen = false;
        return () => {
          this.#connection = undefined;
        };
      },
      onFrame: (wire) => hub.addFrame(Buffer.from(wire)),
      onConnected: () => hub.onExporterConnected(),
      onLost: () => hub.onExporterLost(),
    });

    const browser = new RelayBrowser(hub, clock);
    clock.after(faults.pageOpensAtMs, () => page.connect(browser.source(), clock.now()));
    clock.after(faults.pageBreaksAtMs, () => browser.breakConnection());
  }

  look(world: World, ms: number): void {
    this.#clock.advanceTo(ms);
    const connection = this.#connection;
    if (connection === undefined) return;

    const { endsAtMs, restartsAtMs } = this.#faults;
    const isDead = ms >= endsAtMs && ms < (restartsAtMs ?? Infinity);
    if (isDead && restartsAtMs !== undefined) {
      this.#connection = undefined;
      connection.onClose(brokenEnd("connection refused"));
    } else {
      if (!this.#isOpen) connection.onOpen(false);
      const messages = isDead ? [] : this.#messagesAt(world, ms);
      for (const message of messages) connection.onText(encode(message));
      this.#isOpen = true;
    }

    this.#clock.advanceTo(ms);
  }

  #messagesAt(world: World, ms: number): readonly Message[] {
    const { nodes, origin: { cuts = [] } = {} } = this.#reporter.state(world);
    const hasNewCuts = JSON.stringify(cuts) !== this.#sentCuts;
    this.#sentCuts = JSON.stringify(cuts);

    const before = this.#sent;
    this.#sent = new Map(nodes.map(({ uuid, state, raft }) => [uuid, `${state} ${raft?.term}`]));

    if (!this.#isOpen) {
      const isEmpty = this.#faults.restartsEmpty && ms >= this.#faults.endsAtMs;
      return [{ type: "state", nodes: isEmpty ? [] : nodes, origin: { cuts } }];
    }

    const changed = nodes.filter(({ uuid }) => this.#sent.get(uuid) !== before.get(uuid));
    const removed = [...before.keys()].filter((uuid) => !this.#sent.has(uuid));

    // A change without fields is a sign of life.
    const reports = changed.length > 0 ? changed : nodes.slice(0, 1).map(({ uuid }) => ({ uuid }));
    return [
      // A node that still reaches one possible leader is not `isolated`, so only its cuts show it.
      ...(hasNewCuts
        ? [{ type: "state", nodes: [], partial: true, origin: { cuts } } as const]
        : []),
      ...reports.map((node) => ({ type: "nodechange", action: "update", node }) as const),
      ...removed.map((uuid) => ({ type: "nodechange", action: "delete", node: { uuid } }) as const),
    ];
  }
}
