/** Sends numbered requests to the engine, and counts those without a response. */
import type { Microseconds, Run } from "../../../../core/teach/simulation/index.ts";
import type { Close } from "../../../sources/index.ts";
import type { EnginePort, EngineRequest, EngineResponse } from "../protocol/engine-protocol.ts";

export class RequestQueue {
  /** Number of requests without a response. */
  pending = 0;
  readonly #port: EnginePort;
  #last = 0;
  /** Callbacks that wait for a run, by request number. */
  readonly #runListeners = new Map<number, (run: Run) => void>();

  constructor(port: EnginePort) {
    this.#port = port;
  }

  /** Returns the request's number, which is higher than all before. */
  send(request: EngineRequest): number {
    this.#last += 1;
    this.pending += 1;
    this.#port.send({ number: this.#last, request });
    return this.#last;
  }

  /** Requests the run up to that time. Returns a function that cancels the callback. */
  requestRun(until: Microseconds, onRun: (run: Run) => void): Close {
    const number = this.send({ type: "get-run", until });
    this.#runListeners.set(number, onRun);
    return () => void this.#runListeners.delete(number);
  }

  /** Must be called with each response. */
  onResponse({ number, run }: EngineResponse): void {
    this.pending -= 1;
    if (run !== undefined) this.#runListeners.get(number)?.(run);
    this.#runListeners.delete(number);
  }

  close(): void {
    this.#port.close();
  }
}
