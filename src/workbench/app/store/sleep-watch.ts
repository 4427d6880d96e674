/**
 * Notices that nothing has arrived since the machine slept. A socket can die during a sleep without
 * closing, and since the page never sends, it then looks like that of an idle exporter for hours.
 * On some systems the page's clock runs on in a sleep, so a long stall counts as one too.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { BrowserEnvironment, SourceStatus } from "#viewer/app/socket/index.ts";
import { isRelayed } from "./connection-phase.ts";

/**
 * A shorter sleep casts no doubt. A connection usually outlasts it, and a clock that was set forward
 * looks just the same.
 */
const LONG_SLEEP_MS = 30_000;
/** How long the page listens after waking, before it doubts the connection. */
const TIMEOUT_MS = 3_000;

type Machine = Pick<BrowserEnvironment, "now" | "sleeps" | "delay">;

export class SleepWatch {
  readonly #machine: Machine;
  #arrivedAt: number;
  /** The result of `unansweredSleep`, which stays the same until something arrives. */
  #sleptAt: Instant | undefined;

  constructor(machine: Machine) {
    this.#machine = machine;
    this.#arrivedAt = machine.now();
  }

  /** Call this for each frame, and each change of the connection. */
  noteArrival(): void {
    this.#arrivedAt = this.#machine.now();
    this.#sleptAt = undefined;
  }

  /**
   * When the machine fell asleep, if an open connection has brought nothing since. `now` is the
   * source's newest instant.
   */
  unansweredSleep(status: SourceStatus | undefined, now: Instant): Instant | undefined {
    // A relay sends bookmarks, so its connection is checked whether or not frames come.
    if (status?.type !== "open" || isRelayed(status)) return undefined;

    this.#sleptAt ??= this.#findSleep(now);
    return this.#sleptAt;
  }

  #findSleep(now: Instant): Instant | undefined {
    const { sleeps, delay } = this.#machine;
    const stalls = delay.stalls.map(({ begin, end }) => ({ from: begin, to: end }));
    const sleep = [...sleeps, ...stalls]
      .map(({ from, to }) => ({ from: Math.max(from, this.#arrivedAt), to }))
      .find(({ from, to }) => to - from >= LONG_SLEEP_MS);
    if (sleep === undefined) return undefined;

    // A machine is busy when it wakes, and frames may be waiting for the page to read them.
    const machineNow = this.#machine.now();
    const awakeMs = machineNow - sleep.to;
    const listenedMs = awakeMs - delay.lostWithin(awakeMs);
    return listenedMs < TIMEOUT_MS ? undefined : instant(now - (machineNow - sleep.from));
  }
}
