/** Asks the worker that has read the logs for the history of another Raft group, or clock. */
import type { HistoryChoice } from "../../../logs/opened/index.ts";
import type { PlayableHistory } from "./read-log-files.ts";
import type { ReadingPort } from "./reading-port.ts";

export class LogHistories {
  readonly #port: ReadingPort;
  /** Answers come in the order of the requests. */
  #waiting: ((history: PlayableHistory | undefined) => void)[] = [];
  #isClosed = false;

  constructor(port: ReadingPort) {
    this.#port = port;
  }

  /** Undefined if the worker has ended. */
  choose(choice: HistoryChoice): Promise<PlayableHistory | undefined> {
    if (this.#isClosed) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      this.#port.send({ type: "choose", choice });
    });
  }

  take(history: PlayableHistory): void {
    this.#waiting.shift()?.(history);
  }

  close(): void {
    this.#isClosed = true;
    this.#port.close();
    for (const resolve of this.#waiting) resolve(undefined);
    this.#waiting = [];
  }
}
