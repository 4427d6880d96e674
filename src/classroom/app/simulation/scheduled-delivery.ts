/**
 * Holds what the engine has sent ahead of time, and delivers it when it is due. The engine works a
 * little ahead, so that the clock never waits for it.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { Microseconds } from "#classroom/core/simulation/index.ts";
import type { Sink } from "#workbench/app/sources/index.ts";
import type { TimedExplanation } from "../simulation-view.ts";
import type { EngineResponse, EngineStatus, TimedFrame } from "./engine-protocol.ts";
import { instantOf } from "./simulation-time.ts";

export class ScheduledDelivery {
  readonly explanations = new ExplanationLog();
  /** The newest status that was due. */
  status: EngineStatus | undefined;
  readonly #sink: Sink;
  #frames: TimedFrame[] = [];
  /** Index of the next frame. */
  #place = 0;
  #explanations: TimedExplanation[] = [];
  #statuses: EngineStatus[] = [];

  constructor(sink: Sink) {
    this.#sink = sink;
  }

  add({ frames, explanations, status }: EngineResponse): void {
    this.#frames = [...this.#frames.slice(this.#place), ...frames];
    this.#place = 0;
    this.#explanations.push(...explanations);
    if (status !== undefined) this.#statuses.push(status);
  }

  /** The instant of the first caption after that time; Infinity without one. */
  captionAfter(time: Microseconds): Instant {
    return instantOf(this.status?.script.captions.find(({ at }) => at > time)?.at ?? Infinity);
  }

  /** Drops everything that is still waiting for delivery, when a command has made it obsolete. */
  drop(): void {
    this.#frames = [];
    this.#place = 0;
    this.#explanations = [];
    this.#statuses = [];
  }

  /**
   * Takes back everything that was delivered after `at`, because the run has returned to that time.
   */
  cut(at: Instant): void {
    this.explanations.cut(at);
    this.#sink.onCut(at);
  }

  /**
   * Delivers everything that is due by `now`, and returns whether that included a new status. It
   * stops early if a frame causes the simulation to close.
   */
  deliver(now: Microseconds, isClosed: () => boolean): boolean {
    let next = this.#frames[this.#place];
    while (next !== undefined && next.at <= now) {
      this.#place++;
      this.#sink.onFrame({ at: instantOf(next.at), wire: next.wire });
      if (isClosed()) return false;
      next = this.#frames[this.#place];
    }

    this.explanations.add(takeUntil(this.#explanations, ({ at }) => at * 1_000 > now + 0.5));
    const status = takeUntil(this.#statuses, ({ at }) => at > now).at(-1);
    this.status = status ?? this.status;
    return status !== undefined;
  }
}

/** Removes the items before the first that is not due yet, and returns them. */
function takeUntil<T>(waiting: T[], isLater: (item: T) => boolean): readonly T[] {
  const count = waiting.findIndex(isLater);
  return waiting.splice(0, count === -1 ? waiting.length : count);
}

const EXPLANATION_LIMIT = 500;

export class ExplanationLog {
  /** Newest last. */
  entries: readonly TimedExplanation[] = [];
  droppedUntil: Instant | undefined;
  readonly #most: number;

  constructor(limit: number = EXPLANATION_LIMIT) {
    this.#most = limit;
  }

  add(explanations: readonly TimedExplanation[]): void {
    if (explanations.length === 0) return;
    const all = [...this.entries, ...explanations];
    this.entries = all.slice(-this.#most);
    this.droppedUntil = all.at(-this.#most - 1)?.at ?? this.droppedUntil;
  }

  /** Drops the explanations after `at`. A negative instant clears the log. */
  cut(at: Instant): void {
    this.entries = this.entries.filter((explanations) => explanations.at <= at);
    if (this.droppedUntil === undefined) return;
    this.droppedUntil = at < 0 ? undefined : instant(Math.min(this.droppedUntil, at));
  }
}
