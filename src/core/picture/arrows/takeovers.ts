/** Tracks which message takes over the arrow of a vote: the first on its edge that is no vote. */

export interface Takeover {
  readonly seq: number;
  readonly at: number;
}

/** Only recent votes have a label, so each edge keeps just its latest takeovers. */
const KEPT = 8;

export class Takeovers {
  /** The edges on which the last message was a vote, or a request for one. */
  readonly #awaited = new Set<number>();
  /** By edge, oldest first. */
  readonly #byEdge = new Map<number, readonly Takeover[]>();

  onVote(edge: number): void {
    this.#awaited.add(edge);
  }

  onOther(edge: number, seq: number, at: number): void {
    if (!this.#awaited.delete(edge)) return;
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
