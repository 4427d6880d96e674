/** Stays connected to one exporter, for the relay, the recorder and `status`. */
import { backoffDelay } from "#viewer/core/base/index.ts";
import { failuresAfter, holdsState } from "#viewer/core/relay/index.ts";
import type { ProcessClock } from "../shared/clock.ts";
import { attemptsWith } from "./attempts.ts";
import type { ConnectExporter, ConnectionEnd, ExporterHandlers } from "./exporter-client.ts";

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

export class ReconnectingClient {
  readonly #options: ReconnectOptions;
  readonly #handlers: ReconnectHandlers;
  readonly #dial: ConnectExporter;
  #failures = 0;
  #openedAt: number | undefined;
  #hasState = false;
  /** Ends the connection, or the wait for the next. */
  #stop = (): void => {};

  constructor(options: ReconnectOptions, handlers: ReconnectHandlers) {
    this.#options = options;
    this.#handlers = handlers;
    const { asksPast = false, connect, clock } = options;
    this.#dial = attemptsWith(connect, clock, asksPast);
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

  #connect(): void {
    const { url, clock } = this.#options;
    const handlers = this.#handlers;
    this.#openedAt = undefined;
    this.#hasState = false;

    this.#stop = this.#dial(url, {
      onOpen: (lines) => {
        this.#openedAt = clock.now();
        handlers.onOpen(lines);
      },
      onText: (text) => {
        this.#hasState ||= holdsState(text);
        handlers.onText(text);
      },
      onBinary: (bytes) => handlers.onBinary(bytes),
      onTooLong: (limit) => handlers.onTooLong(limit),
      onClose: (end) => handlers.onClose(end, this.#retryLater()),
    });
  }

  #retryLater(): number {
    const { clock, random, minRetryMs = 0 } = this.#options;
    const lastedMs = clock.now() - (this.#openedAt ?? Infinity);
    this.#failures = failuresAfter(this.#failures + 1, lastedMs, this.#hasState);
    const waitMs = Math.max(minRetryMs, backoffDelay(this.#failures, random()));
    this.#stop = clock.after(waitMs, () => this.#connect());
    return waitMs;
  }
}
