/**
 * Notes when an arrow must stop showing a vote, because a newer message flies along it. An arrow
 * shows a vote, or a request for one, for up to 3 s. The message that ends this early *takes over*;
 * `recent-traffic.ts` decides which messages can.
 *
 * For example, b asks c for its vote at second 10, and wins. At second 11 it sends c an entry. That
 * entry takes over the arrow from b to c, which would else show the request until second 13.
 */

export interface Takeover {
  readonly seq: number;
  readonly at: number;
}

/** Only recent votes have a label, so each edge keeps just its latest takeovers. */
const KEPT = 8;

export class Takeovers {
  /** The edges that a vote or a request for one holds, and until when at most. */
  readonly #heldUntil = new Map<number, number>();
  /** By edge, oldest first. */
  readonly #byEdge = new Map<number, readonly Takeover[]>();

  onVote(edge: number, until: number): void {
    this.#heldUntil.set(edge, until);
  }

  onTakeover(edge: number, seq: number, at: number): void {
    const until = this.#heldUntil.get(edge) ?? -Infinity;
    this.#heldUntil.delete(edge);
    if (at > until) return;

    const earlier = this.#byEdge.get(edge) ?? [];
    this.#byEdge.set(edge, [...earlier, { seq, at }].slice(-KEPT));
  }

  /** The message that took over from the vote with this sequence number, if any has. */
  after(edge: number, vote: number): Takeover | undefined {
    return this.#byEdge.get(edge)?.find(({ seq }) => seq > vote);
  }

  /** When the edge was last taken over; -Infinity if it never was. */
  lastAt(edge: number): number {
    return this.#byEdge.get(edge)?.at(-1)?.at ?? -Infinity;
  }
}
