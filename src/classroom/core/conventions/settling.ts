/**
 * Gives a reader the whole stream under one set of conventions. A live stream can't be read ahead,
 * so its opening is kept: when a message settles a convention, the reader starts over.
 */
import type { Message } from "#viewer/core/protocol/index.ts";
import { Conventions } from "./conventions.ts";

/**
 * How many messages are kept to be read again. A convention learned later applies only from then.
 */
const OPENING_LIMIT = 20_000;

export class Settling {
  readonly conventions = new Conventions();
  readonly #startOver: () => void;
  #opening: (() => void)[] | undefined = [];

  /** `startOver` must make the reader forget all that it has read and found. */
  constructor(startOver: () => void) {
    this.#startOver = startOver;
  }

  /** Drops the kept messages, so that the reader never starts over. */
  dropOpening(): void {
    this.#opening = undefined;
  }

  /** Learns from the message, then runs the reader's step, which may be run again later. */
  run(step: () => void, message?: Message): void {
    if (message !== undefined && this.conventions.learn(message) && this.#opening !== undefined) {
      this.#startOver();
      for (const earlier of this.#opening) earlier();
    }
    if ((this.#opening?.push(step) ?? 0) > OPENING_LIMIT) this.dropOpening();
    step();
  }
}
