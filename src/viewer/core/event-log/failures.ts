/** Links the report that a message failed to the earlier report, with the same id, that it was sent. */
import type { EventMessage } from "../protocol/index.ts";

/** How many records before a failure are searched for the report that the message was sent. */
export const FAILURE_LOOKBACK = 128;
const LIMITS = { links: 16_384, idLength: 128 };

export class FailureLinks {
  /** Ring buffers of the latest messages that were sent with an id. */
  readonly #ids = Array.from<string | undefined>({ length: FAILURE_LOOKBACK });
  readonly #seqs = new Float64Array(FAILURE_LOOKBACK);
  /**
   * Maps a failure's sequence number to that of the sending. When `#newer` is full, it replaces
   * `#older`.
   */
  #newer = new Map<number, number>();
  #older = new Map<number, number>();

  add(seq: number, { id, outcome = "delivered" }: EventMessage): void {
    if (id === undefined || id.length > LIMITS.idLength) return;
    if (outcome === "delivered") {
      this.#ids[seq % FAILURE_LOOKBACK] = id;
      this.#seqs[seq % FAILURE_LOOKBACK] = seq;
      return;
    }

    const sent = this.#seqs[this.#ids.indexOf(id)] ?? -Infinity;
    if (sent >= seq || seq - sent >= FAILURE_LOOKBACK) return;

    if (this.#newer.size === LIMITS.links) {
      this.#older = this.#newer;
      this.#newer = new Map<number, number>();
    }

    this.#newer.set(seq, sent);
  }

  sentAs(seq: number): number | undefined {
    return this.#newer.get(seq) ?? this.#older.get(seq);
  }

  /** Forgets the records from this one on, whose numbers will be used again. */
  cut(from: number): void {
    for (const [slot, seq] of this.#seqs.entries()) if (seq >= from) this.#ids[slot] = undefined;
    for (const links of [this.#newer, this.#older]) {
      for (const seq of links.keys()) if (seq >= from) links.delete(seq);
    }
  }
}
