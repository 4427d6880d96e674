/** Stays connected to one exporter, for the relay, the recorder and `status`. */
import { backoffDelay } from "../../src/core/base/index.ts";
import type { ProcessClock } from "../shared/clock.ts";
import { askingForPast } from "./asking-for-past.ts";
import {
  type ConnectExporter,
  type ConnectionEnd,
  type ExporterHandlers,
  frameHandlers,
} from "./exporter-client.ts";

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
  readonly #dial: ConnectExporter;
  #failures = 0;
  #openedAt: number | undefined;
  /** The last connection was closed at once, without a frame. */
  #wasTurnedAway = false;
  /** Ends the connection, or the wait for the next. */
  #stop = (): void => {};

  constructor(options: ReconnectOptions, handlers: ReconnectHandlers) {
    this.#options = options;
    this.#handlers = handlers;
    const { asksPast, connect, clock } = options;
    this.#dial = asksPast ? askingForPast(connect, clock) : connect;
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
    let hasFrame = false;
    let held: { readonly lines: boolean; readonly cancel: () => void } | undefined;
    const reportOpen = (): void => {
      if (held === undefined) return;
      const { lines, cancel } = held;
      held = undefined;
      cancel();
      handlers.onOpen(lines);
    };
    const disconnect = this.#dial(url, {
      ...frameHandlers(handlers, () => {
        hasFrame = true;
        reportOpen();
      }),
      onOpen: (lines) => {
        this.#openedAt = clock.now();
        // An exporter that accepts and closes again and again is one outage, not one each time.
        if (this.#wasTurnedAway) held = { lines, cancel: clock.after(LASTING_MS, reportOpen) };
        else handlers.onOpen(lines);
      },
      onClose: (end) => {
        held?.cancel();
        this.#wasTurnedAway = end.hasHungUp === true && !hasFrame && !this.#hasLasted();
        handlers.onClose(end, this.#retryLater());
      },
    });
    this.#stop = () => {
      held?.cancel();
      disconnect();
    };
  }

  #hasLasted(): boolean {
    return this.#openedAt !== undefined && this.#options.clock.now() - this.#openedAt >= LASTING_MS;
  }

  #retryLater(): number {
    const { clock, random, minRetryMs = 0 } = this.#options;
    this.#failures = this.#hasLasted() ? 1 : this.#failures + 1;
    const waitMs = Math.max(minRetryMs, backoffDelay(this.#failures, random()));
    this.#stop = clock.after(waitMs, () => this.#connect());
    return waitMs;
  }
}
