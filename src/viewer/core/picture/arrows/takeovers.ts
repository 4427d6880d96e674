/** Tracks which message takes over the arrow of a vote: the next on its edge that outdates it. */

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
