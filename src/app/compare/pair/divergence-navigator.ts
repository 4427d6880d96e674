/** Goes to the next or previous instant at which two recordings begin to differ or to agree. */
import type { Instant } from "../../../core/base/index.ts";
import type { Cluster } from "../../../core/stream/cluster/index.ts";
import {
  type ComparedRecording,
  compareClusters,
  describeDivergence,
} from "../../../core/history/compare/index.ts";
import type { SourceStatus } from "../../sources/index.ts";
import { DivergenceFinder, type SliceScheduler } from "./divergence-finder.ts";

export type DivergenceView =
  /** The recordings are being compared; `percent`: a whole number. */
  | { readonly type: "looking"; readonly percent: number }
  /** A recording is still being read or not aligned yet; the search starts after that. */
  | { readonly type: "unready" }
  | { readonly type: "there"; readonly nth: number; readonly of: string; readonly text: string }
  /** There is none in that direction; `of`: the total. */
  | { readonly type: "none"; readonly by: 1 | -1; readonly of: string };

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

  /** Goes there at once, or as soon as the recordings have been compared. */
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

  /** Tries a step again that came before both recordings were ready. */
  retryStep(): void {
    const by = this.#direction;
    if (by === undefined || this.view?.type !== "unready") return;
    if (this.#deps.recordings() !== undefined) this.step(by);
  }

  /** Drops the step and its text, because the viewer has gone to another instant. */
  cancelStep(): void {
    this.#direction = this.view = undefined;
  }

  /** Drops all results, because the recordings or their alignment have changed. */
  reset(): void {
    this.#finder?.close();
    this.#finder = this.#direction = this.view = undefined;
  }

  #update(): void {
    const finder = this.#finder;
    const by = this.#direction;
    if (finder === undefined || by === undefined) return;
    if (!finder.isDone) return this.#showProgress(Math.floor(finder.progress * 100));
    this.#direction = undefined;
    const of = `${finder.count.toLocaleString("en")}${finder.hasMore ? " or more" : ""}`;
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
