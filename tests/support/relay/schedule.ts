/**
 * Runs one random schedule from a seed: an exporter that comes and goes, a relay that restarts, and
 * clients that stall, disconnect and return. Returns the broken promises.
 */
import { nextRandom, requireValue } from "#viewer/core/base/index.ts";
import type { ExporterLink } from "#viewer/core/relay/index.ts";
import { type ManualClock, createManualClock } from "../server/manual-clock.ts";
import { RelayFeed } from "#server/relay/feed.ts";
import { createRelayLog } from "#server/relay/relay-log.ts";
import { RelayHub } from "#server/relay/relay-hub.ts";
import { Upstream } from "#server/relay/upstream.ts";
import type { ClientFormat } from "./client-log.ts";
import { breachesOf } from "./contract.ts";
import { RelayHistory, describedState, fold } from "./history.ts";
import { SimulatedClient } from "./simulated-client.ts";
import { SimulatedExporter } from "./simulated-exporter.ts";

/** Small limits, so that a short schedule reaches them. */
const RING = { bytes: 4_096, frames: 32 };
const VIEWERS = { socketBytes: 512, queueBytes: 1_024 };
const FORMATS: readonly ClientFormat[] = ["plain", "raftglass.v1", "raftglass.v1", "sse"];
const CLIENTS = 5;
const STEPS = 60;
const SILENT = createRelayLog("text", () => {});

/** The counts let a test check that the schedules cover these cases. */
export interface ScheduleOutcome {
  readonly breaches: readonly string[];
  readonly slow: number;
  readonly resumed: number;
  readonly lost: number;
  readonly epochs: number;
  readonly frames: number;
}

export function runSchedule(seed: number): ScheduleOutcome {
  const playing = new ScheduleRun(seed);
  for (let step = 0; step < STEPS; step += 1) playing.step();
  return playing.end();
}

class ScheduleRun {
  readonly #clock: ManualClock = createManualClock();
  readonly #exporter = new SimulatedExporter();
  readonly #history = new RelayHistory();
  readonly #clients: readonly SimulatedClient[];
  #chance: number;
  #relays = 0;
  #runs = 0;
  #slow = 0;
  #hub: RelayHub | undefined;
  #upstream: Upstream | undefined;

  constructor(seed: number) {
    this.#chance = seed;
    this.#clients = Array.from({ length: CLIENTS }, (_, index) => {
      const format = requireValue(FORMATS[index % FORMATS.length], "there are formats");
      return new SimulatedClient(`${index}`, format, VIEWERS.socketBytes);
    });
    this.#exporter.sendsFirstState = this.#draw(4) > 0;
    this.#startRelay();
  }

  step(): void {
    const kind = this.#draw(20);
    const client = requireValue(this.#clients[this.#draw(CLIENTS)], "there are clients");
    if (kind < 6) {
      this.#talk(1 + this.#draw(12));
    } else if (kind < 8) {
      this.#exporter.deliver(1 + this.#draw(6));
    } else if (kind < 10) {
      this.#clock.advance(1 + this.#draw(40));
    } else if (kind < 12) {
      this.#connectAll();
    } else if (kind < 15) {
      client.read(1 + this.#draw(5));
    } else if (kind === 15) {
      for (const each of this.#clients) each.read();
    } else if (kind === 16) {
      client.cut();
    } else if (kind === 17) {
      this.#clock.advance(this.#draw(7_000));
    } else if (kind === 18) {
      this.#trouble(this.#draw(6));
    } else {
      this.#exporter.accept(this.#draw(1 << 16));
    }
  }

  /** Repairs everything, and checks that all clients reconnect and receive the rest. */
  end(): ScheduleOutcome {
    this.#exporter.isUp = true;
    this.#settle();

    // The last messages are a whole state and an event.
    this.#exporter.say(16 * 5);
    this.#exporter.say(7);
    this.#settle();

    const breaches = [
      ...breachesOf(
        this.#clients.map(({ log }) => log),
        this.#history,
        RING,
      ),
      ...this.#clients.flatMap((client) => this.#unfinished(client)),
    ];

    this.#stopRelay();
    const entries = this.#clients.flatMap(({ log }) => log.entries);
    const count = (why: string): number =>
      entries.filter((entry) => entry.type === "state" && entry.why === why).length;

    return {
      breaches,
      slow: this.#slow,
      resumed: count("resumed"),
      lost: count("lost"),
      epochs: this.#history.epochs.size,
      frames: entries.filter(({ type }) => type === "frame").length,
    };
  }

  #draw(below: number): number {
    const [next, value] = nextRandom(this.#chance);
    this.#chance = next;
    return value % below;
  }

  #talk(count: number): void {
    for (let said = 0; said < count; said += 1) this.#exporter.say(this.#draw(1 << 16));
  }

  #connectAll(): void {
    for (const client of this.#clients) {
      if (!client.isConnected) client.connect(requireValue(this.#hub, "the relay runs"));
    }
  }

  #trouble(kind: number): void {
    if (kind < 2) {
      this.#exporter.cut();
    } else if (kind === 2) {
      this.#exporter.isUp = !this.#exporter.isUp;
      if (!this.#exporter.isUp) this.#exporter.cut();
    } else if (kind === 3) {
      this.#stopRelay();
      this.#startRelay();
    } else {
      for (const client of this.#clients) client.cut();
    }
  }

  /** Waits until every retry, batch and bookmark is done. */
  #settle(): void {
    for (let round = 0; round < 6; round += 1) {
      this.#exporter.accept(this.#draw(1 << 16));
      this.#exporter.deliver();
      this.#clock.advance(5_000);
      for (const client of this.#clients) client.read();
      this.#connectAll();
    }
    for (const client of this.#clients) client.read();
  }

  #startRelay(): void {
    this.#relays += 1;
    this.#runs = 1;
    const name = `r${this.#relays}`;
    this.#history.begin(`${name}.1`);
    const clock = this.#clock;
    const exporter = (): ExporterLink => this.#upstream?.link() ?? { connected: false };
    const feed = new RelayFeed({ name, limits: RING, exporter });
    const hub = new RelayHub({ feed, clock, log: SILENT, limits: VIEWERS });
    this.#hub = hub;

    this.#upstream = new Upstream({
      url: "",
      loggedUrl: "",
      connect: this.#exporter.connect,
      clock,
      random: () => this.#draw(1_000) / 1_000,
      log: SILENT,
      onFrame: (wire) => {
        this.#history.addFrame(wire);
        hub.addFrame(Buffer.from(wire));
      },
      onConnected: () => hub.onExporterConnected(),
      onLost: () => {
        this.#runs += 1;
        this.#history.startNewEpoch(`${name}.${this.#runs}`);
        hub.onExporterLost();
      },
    });
  }

  /** Stops the relay as if its process was killed. */
  #stopRelay(): void {
    this.#slow += this.#hub?.counts.slow ?? 0;
    this.#upstream?.close();
    this.#hub?.close(1001, "");
    for (const client of this.#clients) client.cut();
  }

  /** Checks that the client has received everything and sees the cluster as it is. */
  #unfinished({ log }: SimulatedClient): readonly string[] {
    const { head } = this.#history;
    const begun = log.entries.findLastIndex(({ type }) => type === "connected");
    const last = log.entries.slice(begun);
    const texts = last.flatMap((entry) => ("text" in entry ? [entry.text] : []));
    const believed = describedState(fold(texts));
    const breaches: string[] = [];
    if (believed !== this.#history.stateAt(head)) {
      breaches.push(`reliable: client ${log.name} ends with ${believed}`);
    }

    const bookmark = last.findLast(({ type }) => type === "bookmark");
    const isMarked = bookmark?.type === "bookmark" && bookmark.at.seq === head.seq;
    if (log.format !== "plain" && !isMarked) {
      breaches.push(`bookmarkable: client ${log.name} did not receive ${head.epoch}:${head.seq}`);
    }

    return breaches;
  }
}
