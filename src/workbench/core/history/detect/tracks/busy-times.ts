/**
 * The reader's stalls, each with the time in which it read what had waited.
 *
 * For example, the page stalls from second 10 to 13. A frame that it reads at 13.1 s came at some
 * time from second 10 on, so it proves nothing that takes longer than until then.
 */
import { type Instant, firstIndexWhere, instant } from "#viewer/core/base/index.ts";
import { REVISION_MS } from "#viewer/core/protocol/index.ts";

/** The most of them in memory; the oldest is dropped first. */
const TIMES_LIMIT = 10_000;

export class BusyTimes {
  readonly #list: { readonly begin: Instant; readonly wokeAt: Instant; end: Instant }[] = [];

  /** Adds a stall, or prolongs the last one. `readAt` is when the frame before `end` was read. */
  add(since: Instant, end: Instant, readAt = since): void {
    const last = this.#list.at(-1);
    // A stall right after another has left no time to read what had waited.
    if (last !== undefined && since < last.wokeAt + REVISION_MS) {
      last.end = end;
      return;
    }

    // A stall is measured from the last tick before it, but punctual frames may have come since.
    const wasReading = readAt > since && end - readAt > REVISION_MS && !this.includes(readAt);
    this.#list.push({ begin: wasReading ? readAt : since, wokeAt: end, end });
    if (this.#list.length > TIMES_LIMIT) this.#list.shift();
  }

  /** Whether a frame that was read at this instant may have waited. */
  includes(at: Instant): boolean {
    return this.earliest(at) < at;
  }

  /** The earliest instant at which a frame can have come that was read at `at`. */
  earliest(at: Instant): Instant {
    const list = this.#list;
    const index = firstIndexWhere(
      0,
      list.length,
      (each) => (list[each]?.end ?? 0) + REVISION_MS >= at,
    );
    return instant(Math.min(at, list[index]?.begin ?? at));
  }
}
