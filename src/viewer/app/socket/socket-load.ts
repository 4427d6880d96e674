/**
 * Notices that a socket's frames come faster than the page reads them. Timers don't show that,
 * because Chromium hands over at most 128 KB in one turn of the event loop, and the rest waits
 * outside the page. So the sign is that turn after turn brings that much.
 *
 * Being busy is no sign: a slow page that paints all the time keeps up while its turns have room.
 */
import { clamp } from "#viewer/core/base/index.ts";
import type { TimeSpan } from "./environment.ts";

/** The message that the page posts to itself, to learn when a turn has ended. */
export const TURN_END = "turn end";

/** A turn with this many characters neither adds to the load, nor takes from it. */
const NEARLY_FULL = 110_000;
const FULL = 128_000;
/** A turn is measured only once this much has come, so that a calm stream costs next to nothing. */
const MEASURED = 16_000;
/** The most load that is remembered. An idle second takes it all back. */
const LOAD_LIMIT_MS = 6_000;

export class SocketLoad {
  readonly #now: () => number;
  readonly #afterTurn: (callback: () => void) => void;
  /** The characters since the last measured turn. */
  #length = 0;
  #isMeasuring = false;
  /** The time spent in full turns, less a multiple of that in emptier ones. */
  #loadMs = 0;
  #countedAt = 0;
  /** When the load last rose from 0, and when the last full turn ended. */
  #from = 0;
  #fullAt = 0;

  /** `afterTurn` calls back once the tasks that are waiting have run. */
  constructor(now: () => number, afterTurn: (callback: () => void) => void) {
    this.#now = now;
    this.#afterTurn = afterTurn;
  }

  /** The time in which the page has been reading all that it can, unless it has caught up since. */
  get overload(): TimeSpan | undefined {
    if (!this.#isMeasuring) this.#count(0);
    return this.#loadMs === 0 ? undefined : { from: this.#from, to: this.#fullAt };
  }

  noteFrame(length: number): void {
    this.#length += length;
    if (this.#isMeasuring || this.#length < MEASURED) return;

    this.#count(0);
    this.#isMeasuring = true;
    this.#afterTurn(this.#endTurn);
  }

  readonly #endTurn = (): void => {
    this.#count(this.#length);
    this.#isMeasuring = this.#length >= MEASURED;
    this.#length = 0;
    if (this.#isMeasuring) this.#afterTurn(this.#endTurn);
  };

  /** Counts the time since the last call, which has brought `length` characters. */
  #count(length: number): void {
    const now = this.#now();
    const weight = (Math.min(length, FULL) - NEARLY_FULL) / (FULL - NEARLY_FULL);
    if (this.#loadMs === 0) this.#from = this.#countedAt;
    if (weight > 0) this.#fullAt = now;

    this.#loadMs = clamp(this.#loadMs + weight * (now - this.#countedAt), 0, LOAD_LIMIT_MS);
    this.#countedAt = now;
  }
}
