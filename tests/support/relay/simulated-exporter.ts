/** An exporter and its one connection, over a network in memory. */
import { requireValue } from "#viewer/core/base/index.ts";
import type {
  ConnectExporter,
  ConnectionEnd,
  ExporterHandlers,
} from "#server/exporter/exporter-client.ts";

interface SimulatedLink {
  readonly handlers: ExporterHandlers;
  readonly inFlight: string[];
  isOpen: boolean;
}

const STATES = [
  "leader",
  "follower",
  "candidate",
  "inactive|follower",
  "current|leader",
  "unknown",
];
const NODES = 5;

/** The end of a connection that broke, or was refused with an HTTP status. */
export function brokenEnd(why: string, status?: number): ConnectionEnd {
  return { code: 1006, isGoodbye: false, status, why, problem: { found: why, advice: "" } };
}

export class SimulatedExporter {
  /** It accepts connections. */
  isUp = true;
  /** It sends a `state` first, as specified. One build of pfsd never does. */
  sendsFirstState = true;
  #link: SimulatedLink | undefined;
  #sent = 0;

  /** Connects an `Upstream` to this exporter. */
  readonly connect: ConnectExporter = (_url, handlers) => {
    const link: SimulatedLink = { handlers, inFlight: [], isOpen: false };
    this.#link = link;
    return () => {
      if (this.#link === link) this.#link = undefined;
    };
  };

  get isConnected(): boolean {
    return this.#link?.isOpen === true;
  }

  /** Answers a waiting handshake. */
  accept(chance: number): void {
    const link = this.#link;
    if (link === undefined || link.isOpen) return;

    if (!this.isUp) {
      this.#link = undefined;
      link.handlers.onClose(brokenEnd("connection refused"));
      return;
    }

    link.isOpen = true;
    link.handlers.onOpen(false);
    if (this.sendsFirstState) link.inFlight.push(this.#state(chance));
  }

  /** Sends a random message. */
  say(chance: number): void {
    const link = this.#link;
    if (link?.isOpen !== true) return;

    const kind = chance % 16;
    if (kind === 0) {
      link.inFlight.push(this.#state(chance));
    } else if (kind < 5) {
      link.inFlight.push(this.#change(chance));
    } else if (kind === 5) {
      link.inFlight.push(`[${this.#event(chance)}, ${this.#change(chance >> 8)}]`);
    } else if (kind === 6) {
      link.inFlight.push(`no JSON ${this.#next()}\n\r é🜂`);
    } else {
      link.inFlight.push(this.#event(chance));
    }
  }

  /** Delivers `count` frames to the relay. */
  deliver(count = Infinity): void {
    for (let given = 0; given < count; given += 1) {
      const text = this.#link?.isOpen === true ? this.#link.inFlight.shift() : undefined;
      if (text === undefined) return;
      requireValue(this.#link, "it is connected").handlers.onText(text);
    }
  }

  /** Breaks the connection. What was in flight is lost. */
  cut(): void {
    const link = this.#link;
    if (link?.isOpen !== true) return;
    this.#link = undefined;
    link.handlers.onClose(brokenEnd("the connection broke"));
  }

  #next(): number {
    this.#sent += 1;
    return this.#sent;
  }

  #node(chance: number): object {
    const state = STATES[(chance >> 6) % STATES.length];
    const number = (chance >> 4) % NODES;
    return { uuid: `n${number}`, commonName: `node-${number}`, addr: `é:${chance % 9}`, state };
  }

  #event(chance: number): string {
    const data = { source: `n${chance % NODES}`, target: "n1", details: "x".repeat(chance % 60) };
    return JSON.stringify({ type: "event", data, n: this.#next() });
  }

  #change(chance: number): string {
    const action = chance % 7 === 0 ? "delete" : "update";
    const data = { action, node: this.#node(chance) };
    return JSON.stringify({ type: "nodechange", data, n: this.#next() });
  }

  #state(chance: number): string {
    const nodes = Array.from({ length: chance % (NODES + 1) }, (_, index) =>
      this.#node((chance >> 3) + index * 16),
    );
    return JSON.stringify({ type: "state", data: { nodes }, n: this.#next() });
  }
}
