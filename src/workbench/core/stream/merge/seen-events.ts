/**
 * Recognises an event that another exporter has already reported.
 *
 * Heartbeats without ids all look alike, so copies are counted for each exporter. If a has just
 * reported two equal heartbeats, b's first two are duplicates, and its third is new.
 */
import { type EventMessage, SKEW_MS } from "#viewer/core/protocol/index.ts";
import type { ExporterStream } from "./exporter-stream.ts";

/**
 * The occurrences of events that look alike: when each was shown, and how many of them each
 * exporter has reported.
 */
interface Copies {
  readonly times: number[];
  readonly reported: Map<string, number>;
}

/**
 * Events are remembered in two generations. When the newer one reaches any of these limits, the
 * older one is dropped.
 */
const GENERATION = { milliseconds: 60_000, events: 50_000, characters: 8_000_000 };

export class SeenEvents {
  /** Every event that was shown after this instant is remembered. */
  completeSince: number;
  #young = new Map<string, Copies>();
  #old = new Map<string, Copies>();
  #generation: { since: number; events: number; characters: number };

  constructor(since: number) {
    this.completeSince = since;
    this.#generation = { since, events: 0, characters: 0 };
  }

  has(event: EventMessage): boolean {
    const key = keyOf(event);
    return this.#young.has(key) || this.#old.has(key);
  }

  /**
   * Records an event, and returns whether it is new. A copy from another exporter is not new, but a
   * repeat from the same exporter is: the event has happened again.
   */
  add(event: EventMessage, { url, openedAt }: ExporterStream, at: number): boolean {
    const key = keyOf(event);
    this.#rotateIfDue(at, key.length);
    const { times, reported } = this.#young.get(key) ?? this.#promote(key, at);

    // Without an id, it can only be a copy of a recent event that this exporter was there to see.
    const since = event.id === undefined ? Math.max(at - SKEW_MS, openedAt ?? 0) : -Infinity;
    let index = reported.get(url) ?? 0;
    while ((times[index] ?? Infinity) < since) index += 1;
    reported.set(url, index + 1);
    if (index < times.length) return false;

    times.push(at);
    return true;
  }

  /**
   * Moves an event's entry to the young generation, or creates it, and drops its expired copies.
   */
  #promote(key: string, at: number): Copies {
    const copies: Copies = this.#old.get(key) ?? { times: [], reported: new Map() };
    const { times, reported } = copies;
    const expired = times.findLastIndex((time) => time < at - SKEW_MS);
    const dropped = times.splice(0, Math.max(expired, times.length - GENERATION.events)).length;
    for (const [url, count] of reported) reported.set(url, Math.max(0, count - dropped));
    this.#young.set(key, copies);
    return copies;
  }

  #rotateIfDue(at: number, length: number): void {
    const { since, events, characters } = this.#generation;
    const isFull = events >= GENERATION.events || characters >= GENERATION.characters;
    if (isFull || at - since >= GENERATION.milliseconds) {
      this.#old = this.#young;
      this.#young = new Map();
      this.completeSince = since;
      this.#generation = { since: at, events: 0, characters: 0 };
    }

    this.#generation.events += 1;
    this.#generation.characters += length;
  }
}

function keyOf({ id, source, target, details, sentDetails, payload = {} }: EventMessage): string {
  // Without an id, use the payload's plain values. Nested ones may be too deep for
  // `JSON.stringify`.
  const identity = id ?? Object.values(payload).filter((value) => typeof value !== "object");
  return JSON.stringify([source, target, sentDetails ?? details, identity]);
}
