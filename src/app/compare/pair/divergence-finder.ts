/**
 * Finds all instants at which two recordings begin to differ or to agree. It starts when the viewer
 * asks for the first one, and works in slices of `SLICE_MS`, so that no frame is late.
 */
import { firstIndexWhere } from "../../../core/base/index.ts";
import {
  DifferenceSearch,
  DIVERGENCES_LIMIT,
  type ComparedRecording,
  type Divergence,
} from "../../../core/history/compare/index.ts";
import type { SourceStatus } from "../../sources/index.ts";

/** Half of an animation frame: the other half is for the picture. */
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

export class DivergenceFinder {
  readonly #search: DifferenceSearch<SourceStatus>;
  readonly #scheduler: SliceScheduler;
  readonly #onProgress: () => void;
  #stop: (() => void) | undefined;

  /** `onProgress`: called after each slice, never before the constructor has returned. */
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

  /** 0 to 1. */
  get progress(): number {
    return this.#search.progress;
  }

  /** The limit was reached: there are more. */
  get hasMore(): boolean {
    return this.#search.found.length >= DIVERGENCES_LIMIT;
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
    // The clock is read after each change, because one change may affect thousands of nodes.
    this.#search.read(() => this.#scheduler.now() >= end);
    if (!this.isDone) this.#goOn();
    this.#onProgress();
  }
}
