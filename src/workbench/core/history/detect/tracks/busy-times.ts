/** The times in which the reader was briefly too busy to date frames by their arrival. */
import { type Instant, firstIndexWhere } from "#viewer/core/base/index.ts";
import { REVISION_MS } from "#viewer/core/protocol/index.ts";

/** The most of them in memory; the oldest is dropped first. */
const TIMES_LIMIT = 10_000;

export class BusyTimes {
  readonly #list: { readonly begin: Instant; end: Instant }[] = [];

  /** Adds such a time, or prolongs the last one. */
  add(begin: Instant, end: Instant): void {
    const last = this.#list.at(-1);
    if (last !== undefined && begin <= last.end) {
      last.end = end;
      return;
    }

    this.#list.push({ begin, end });
    if (this.#list.length > TIMES_LIMIT) this.#list.shift();
  }

  /** Whether a frame of this instant may have waited. Reading those that did takes a moment. */
  includes(at: number): boolean {
    const list = this.#list;
    const index = firstIndexWhere(
      0,
      list.length,
      (each) => (list[each]?.end ?? 0) + REVISION_MS >= at,
    );
    return (list[index]?.begin ?? Infinity) <= at;
  }
}
