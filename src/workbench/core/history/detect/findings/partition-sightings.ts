/**
 * Remembers the sides that each search for a partition saw, which are those of the live graph. A card
 * needs longer evidence, so slow motion would otherwise lack a cut that the viewer has just watched.
 */
import { firstIndexWhere } from "#viewer/core/base/index.ts";
import type { Sides } from "#viewer/core/protocol/index.ts";

/** The most sightings in memory; the oldest is dropped first. */
const SIGHTINGS_LIMIT = 2_000;

interface Sighting {
  /** Empty if no partition was seen. */
  readonly sides: Sides;
  readonly from: number;
}

export class PartitionSightings {
  readonly #list: Sighting[] = [];
  readonly #leastMs: number;

  /** Sides that were replaced within `leastMs` may never have been. */
  constructor(leastMs: number) {
    this.#leastMs = leastMs;
  }

  get last(): Sighting {
    return this.#list.at(-1) ?? { sides: [], from: 0 };
  }

  note(sides: Sides, at: number): void {
    if (JSON.stringify(sides) === JSON.stringify(this.last.sides)) return;
    this.#list.push({ sides, from: at });
    if (this.#list.length > SIGHTINGS_LIMIT) this.#list.shift();
  }

  seenAt(at: number): Sighting | undefined {
    const list = this.#list;
    const next = firstIndexWhere(0, list.length, (index) => (list[index]?.from ?? 0) > at);
    const seen = list[next - 1];
    const until = list[next]?.from ?? Infinity;
    return seen !== undefined && until - seen.from > this.#leastMs ? seen : undefined;
  }
}
