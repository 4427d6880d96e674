/** Stays connected to one exporter, for the relay, the recorder and `status`. */
import { backoffDelay } from "../../src/core/base/index.ts";
import { mayRefuseQuery, withPast } from "../../src/core/stream/relay/index.ts";
import type { ProcessClock } from "../shared/clock.ts";
import type { ConnectionEnd, ExporterHandlers } from "./exporter-client.ts";

/** Starts to connect. Returns a function that disconnects, after which no handler is called. */
export type ConnectExporter = (url: string, handlers: ExporterHandlers) => () => void;

export interface ReconnectOptions {
  readonly url: string;
  /** Asks for the exporter's past. If it refuses the query, it is asked again without it. */
  readonly asksPast?: boolean;
  readonly minRetryMs?: number;
  readonly connect: ConnectExporter;
  readonly clock: ProcessClock;
  /** A number in [0, 1). */
  readonly random: () => number;
}

interface ReconnectHandlers extends Omit<ExporterHandlers, "onClose"> {
  /** A connection or an attempt has ended. The next attempt follows in `waitMs`. */
  onClose(end: ConnectionEnd, waitMs: number): void;
}

/** A shorter connection counts as a failed attempt, so the retry delay keeps growing. */
const LASTING_MS = 5_000;

export class ReconnectingClient {
  readonly #options: ReconnectOptions;
  readonly #handlers: ReconnectHandlers;
  #failures = 0;
  #openedAt: number | undefined;
  /** Ends the connection, or the wait for the next. */
  #stop = (): void => {};

  constructor(options: ReconnectOptions, handlers: ReconnectHandlers) {
    this.#options = options;
    this.#handlers = handlers;
    this.#connect();
  }

  /** Drops the connection without calling `onClose`. Returns the wait until the next attempt. */
  reconnect(): number {
    this.#stop();
    return this.#retryLater();
  }

  close(): void {
    this.#stop();
  }

  #connect(asksPast = this.#options.asksPast === true): void {
    const { url, connect, clock } = this.#options;
    this.#openedAt = undefined;
    this.#stop = connect(asksPast ? withPast(url) : url, {
      ...this.#handlers,
      onOpen: (lines) => {
        this.#openedAt = clock.now();
        this.#handlers.onOpen(lines);
      },
      onClose: (end) => {
        if (asksPast && mayRefuseQuery(end.status)) this.#connect(false);
        else this.#handlers.onClose(end, this.#retryLater());
      },
    });
  }

  #retryLater(): number {
    const { clock, random, minRetryMs = 0 } = this.#options;
    const hasLasted = this.#openedAt !== undefined && clock.now() - this.#openedAt >= LASTING_MS;
    this.#failures = hasLasted ? 1 : this.#failures + 1;
    const waitMs = Math.max(minRetryMs, backoffDelay(this.#failures, random()));
    this.#stop = clock.after(waitMs, () => this.#connect());
    return waitMs;
  }
}
