/**
 * Seeks to the next or previous divergence: an instant at which two recordings begin to differ or
 * to agree.
 */
import { type Instant, firstIndexWhere } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import {
  type ComparedRecording,
  type Divergence,
  compareClusters,
  describeDivergence,
  DifferenceSearch,
} from "#workbench/core/history/tell/compare/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";

export type DivergenceView =
  /** The recordings are being compared. `percent` is the progress, as a whole number. */
  | { readonly type: "looking"; readonly percent: number }
  /** A recording is still being read or not aligned yet; the search starts after that. */
  | { readonly type: "unready" }
  | { readonly type: "there"; readonly nth: number; readonly of: number; readonly text: string }
  /** There is no divergence in the direction `by`. `of` is the total number of divergences. */
  | { readonly type: "none"; readonly by: 1 | -1; readonly of: number };

export interface DivergenceDeps {
  recordings():
    | readonly [ComparedRecording<SourceStatus>, ComparedRecording<SourceStatus>, shiftMs: number]
    | undefined;
  at(): Instant;
  seek(at: Instant): void;
  /** Both clusters at the playhead; undefined for a recording that has none there. */
  clusters(): readonly (Cluster | undefined)[];
  onChange(): void;
}

export class DivergenceNavigator {
  view: DivergenceView | undefined;
  readonly #deps: DivergenceDeps;
  readonly #scheduler: SliceScheduler;
  #finder: DivergenceFinder | undefined;
  #shift = 0;
  #direction: 1 | -1 | undefined;

  constructor(deps: DivergenceDeps, scheduler: SliceScheduler) {
    this.#deps = deps;
    this.#scheduler = scheduler;
  }

  /** Seeks to the next (`by` 1) or previous divergence, as soon as the search has finished. */
  step(by: 1 | -1): void {
    this.#direction = by;
    const both = this.#deps.recordings();
    if (both === undefined) {
      this.#show({ type: "unready" });
      return;
    }

    const [a, b, shiftMs] = both;
    if (this.#finder === undefined || this.#shift !== shiftMs) {
      this.#finder?.close();
      this.#shift = shiftMs;
      this.#finder = new DivergenceFinder([a, b], shiftMs, this.#scheduler, () => this.#update());
    }

    this.#update();
  }

  /** Repeats a `step` that was requested before both recordings were ready. */
  retryStep(): void {
    const by = this.#direction;
    if (by === undefined || this.view?.type !== "unready") return;
    if (this.#deps.recordings() !== undefined) this.step(by);
  }

  /** Cancels a pending `step` and clears its result, because the playhead has moved elsewhere. */
  cancelStep(): void {
    this.#direction = undefined;
    this.view = undefined;
  }

  /** Drops all results, because the recordings or their alignment have changed. */
  reset(): void {
    this.#finder?.close();
    this.#finder = undefined;
    this.cancelStep();
  }

  #update(): void {
    const finder = this.#finder;
    const by = this.#direction;
    if (finder === undefined || by === undefined) return;
    if (!finder.isDone) return this.#showProgress(Math.floor(finder.progress * 100));

    this.#direction = undefined;
    const of = finder.count;
    const found = finder.nearest(this.#deps.at(), by);
    if (found === undefined) return this.#show({ type: "none", by, of });

    const { divergence, nth } = found;
    this.#deps.seek(divergence.at);
    const text = describeDivergence(compareClusters(this.#deps.clusters(), Infinity), divergence);
    this.#show({ type: "there", nth, of, text });
  }

  #showProgress(percent: number): void {
    if (this.view?.type === "looking" && this.view.percent === percent) return;
    this.#show({ type: "looking", percent });
  }

  #show(view: DivergenceView): void {
    this.view = view;
    this.#deps.onChange();
  }
}

/** How long the search runs at a time: half an animation frame, leaving the rest for drawing. */
const SLICE_MS = 8;

export interface SliceScheduler {
  now(): number;
  later(act: () => void): () => void;
}

export const pageScheduler: SliceScheduler = {
  now: () => performance.now(),
  later(act) {
    const timer = setTimeout(act);
    return () => clearTimeout(timer);
  },
};

/**
 * Finds every instant at which the two recordings begin to differ or to agree. It works in slices
 * of `SLICE_MS`, so that the animation stays smooth.
 */
export class DivergenceFinder {
  readonly #search: DifferenceSearch<SourceStatus>;
  readonly #scheduler: SliceScheduler;
  readonly #onProgress: () => void;
  #stop: (() => void) | undefined;

  /** Starts the search. `onProgress` is called after each slice, never from the constructor. */
  constructor(
    both: readonly [ComparedRecording<SourceStatus>, ComparedRecording<SourceStatus>],
    shiftMs: number,
    scheduler: SliceScheduler,
    onProgress: () => void,
  ) {
    this.#search = new DifferenceSearch(...both, shiftMs);
    this.#scheduler = scheduler;
    this.#onProgress = onProgress;
    this.#goOn();
  }

  get isDone(): boolean {
    return this.#search.isDone;
  }

  /** How far the search has come, from 0 to 1. */
  get progress(): number {
    return this.#search.progress;
  }

  get count(): number {
    return this.#search.found.length;
  }

  /** The nearest divergence after (`by` 1) or before an instant, and its number from 1. */
  nearest(
    at: number,
    by: 1 | -1,
  ): { readonly divergence: Divergence; readonly nth: number } | undefined {
    const { found } = this.#search;
    const isAfter = (index: number): boolean => {
      const there = found[index]?.at ?? Infinity;
      return by > 0 ? there > at : there >= at;
    };
    const after = firstIndexWhere(0, found.length, isAfter);
    const place = by > 0 ? after : after - 1;
    const divergence = found[place];
    return divergence && { divergence, nth: place + 1 };
  }

  close(): void {
    this.#stop?.();
  }

  #goOn(): void {
    this.#stop = this.#scheduler.later(() => this.#slice());
  }

  #slice(): void {
    const end = this.#scheduler.now() + SLICE_MS;
    // Check the clock after every change, because a single change may affect thousands of nodes.
    this.#search.read(() => this.#scheduler.now() >= end);
    if (!this.isDone) this.#goOn();
    this.#onProgress();
  }
}
