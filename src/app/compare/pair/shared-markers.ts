/** Merges the markers of two recordings with the viewer's own, on their common clock. */
import { type Instant, instant } from "../../../core/base/index.ts";
import type { TimeMarker } from "../../store/index.ts";

export interface PaneMarker extends TimeMarker {
  /** `own`: set by the viewer while both are shown. */
  readonly of: "A" | "B" | "own";
}

const OWN_MARKERS_LIMIT = 100;
const RECORDING_MARKERS_LIMIT = 1_000;

type TimeMarkers = readonly TimeMarker[];

export class SharedMarkers {
  list: readonly PaneMarker[] = [];
  #own: TimeMarkers = [];
  #sources: readonly [TimeMarkers, TimeMarkers, TimeMarkers, number | undefined] | undefined;

  /** `shift`: B begins so long after A; undefined while it is not aligned. */
  gather(a: TimeMarkers, b: TimeMarkers, shift: number | undefined): void {
    const from = [a, b, this.#own, shift] as const;
    if (this.#sources?.every((one, place) => one === from[place]) === true) return;
    this.#sources = from;
    const put = (markers: TimeMarkers, of: PaneMarker["of"], by: number): PaneMarker[] =>
      markers
        .slice(0, RECORDING_MARKERS_LIMIT)
        .map(({ at, name }) => ({ at: instant(at + by), name, of }));
    const all = [...put(a, "A", 0), ...put(this.#own, "own", 0)];
    if (shift !== undefined) all.push(...put(b, "B", shift));
    this.list = all.toSorted((one, other) => one.at - other.at);
  }

  /** Adds a marker of the viewer, named by its number; only one for each instant. */
  add(at: Instant): void {
    if (this.#own.length >= OWN_MARKERS_LIMIT || this.#own.some((own) => own.at === at)) return;
    this.#own = [...this.#own, { at, name: `${this.#own.length + 1}` }];
  }

  /** `undefined` removes the marker. */
  rename(at: Instant, name: string | undefined): void {
    this.#own = this.#own.flatMap((own) => {
      if (own.at !== at) return [own];
      return name === undefined ? [] : [{ at, name }];
    });
  }
}
