/** Tracks when each node's last outage, campaign or leadership ended. Their marks then leave. */
import type { EventLog } from "../../event-log/index.ts";
import { followsLeader } from "../../protocol/index.ts";

export class Endings {
  /** All by the node's id in the event log. */
  readonly #cameBackAt = new Map<number, number>();
  readonly #gaveUpAt = new Map<number, number>();
  readonly #steppedBackAt = new Map<number, number>();
  readonly #stoodAt = new Map<number, number>();
  /** These three have only what was drawn in its order, since all else comes too fast to be read. */
  readonly #answeredAt = new Map<number, number>();
  readonly #wonAt = new Map<number, number>();
  #campaign = { candidate: -1, at: -Infinity };
  readonly #lastChanges = new Map<number, { readonly changedAt: number; readonly at: number }>();

  /** `at` is when the note is drawn. */
  onNote(eventLog: EventLog, seq: number, at: number): void {
    const note = eventLog.noteAt(seq);
    if (note?.type !== "change") return;

    const { before, after } = note.change;
    if (before === undefined || after === undefined) return;

    const node = eventLog.uuids.find(after.uuid);
    if (node === undefined) return;

    const { changedAt } = after;
    if (changedAt !== before.changedAt && changedAt === note.change.at) {
      this.#lastChanges.set(node, { changedAt, at });
    }

    const isWin = before.role !== "leader" && after.role === "leader";
    if (isWin && at > note.change.at) this.#wonAt.set(node, at);
    if (before.isInactive && !after.isInactive) this.#cameBackAt.set(node, at);
    if (before.role === "candidate" && followsLeader(after.role)) this.#gaveUpAt.set(node, at);
    if (isCalling(before.role) && followsLeader(after.role)) this.#steppedBackAt.set(node, at);
    if (!isCalling(before.role) && isCalling(after.role)) this.#stoodAt.set(node, at);
  }

  /** When the last campaign began to ask for votes. Earlier ones make room for it. */
  get askedAt(): number {
    return this.#campaign.at;
  }

  /** Notes that a request for a vote sets out. A candidate asks anew only after it was answered. */
  onRequest(candidate: number, at: number): void {
    const last = this.#campaign;
    const isNew = candidate !== last.candidate || this.answeredAt(candidate) > last.at;
    if (isNew) this.#campaign = { candidate, at };
  }

  /** Notes that a vote, which has waited for its request, sets out for the candidate. */
  onVote(candidate: number, at: number): void {
    this.#answeredAt.set(candidate, at);
  }

  /** When the picture last moved on from the node's requests for votes to the answers. */
  answeredAt(node: number): number {
    return this.#answeredAt.get(node) ?? -Infinity;
  }

  /** When the picture last moved on from the node's votes to its crown. */
  wonAt(node: number): number {
    return this.#wonAt.get(node) ?? -Infinity;
  }

  /** When the change was drawn that the node had at `changedAt`. */
  shownAt(node: number, changedAt: number): number {
    const last = this.#lastChanges.get(node);
    return last?.changedAt === changedAt ? last.at : changedAt;
  }

  /** When the node last came back after being down; -Infinity if it never did. */
  cameBackAt(node: number): number {
    return this.#cameBackAt.get(node) ?? -Infinity;
  }

  /** When the node last turned from a candidate into a follower; -Infinity if it never did. */
  gaveUpAt(node: number): number {
    return this.#gaveUpAt.get(node) ?? -Infinity;
  }

  /** When the node last turned from a leader or candidate into a follower; -Infinity if never. */
  steppedBackAt(node: number): number {
    return this.#steppedBackAt.get(node) ?? -Infinity;
  }

  /** When the node became a candidate or leader after it last stepped back; Infinity if it hasn't. */
  stoodAgainAt(node: number): number {
    const stoodAt = this.#stoodAt.get(node) ?? -Infinity;
    return stoodAt >= this.steppedBackAt(node) ? stoodAt : Infinity;
  }
}

/** Whether a node in this role calls the others. */
function isCalling(role: string): boolean {
  return role === "leader" || role === "candidate";
}
