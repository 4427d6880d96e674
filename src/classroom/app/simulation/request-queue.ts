/** Sends numbered requests to the engine, and passes each response to whoever asked. */
import type { EngineResponse, EngineRequest, OpenPort, EnginePort } from "./engine-protocol.ts";

export class RequestQueue {
  readonly #port: EnginePort;
  /** The callbacks of the unanswered requests, by request number. */
  readonly #waiting = new Map<number, (response: EngineResponse) => void>();
  #last = 0;

  constructor(openPort: OpenPort, onFailure: (sentence: string) => void) {
    const onResponse = (response: EngineResponse): void => {
      const listener = this.#waiting.get(response.number);
      this.#waiting.delete(response.number);
      listener?.(response);
    };
    this.#port = openPort({ onResponse, onFailure });
  }

  get isBusy(): boolean {
    return this.#waiting.size > 0;
  }

  /** Returns the request's number, which is higher than all before. */
  send(request: EngineRequest, onResponse: (response: EngineResponse) => void): number {
    this.#last += 1;
    this.#waiting.set(this.#last, onResponse);
    this.#port.send({ number: this.#last, request });
    return this.#last;
  }

  close(): void {
    this.#waiting.clear();
    this.#port.close();
  }
}
