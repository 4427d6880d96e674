/** Tracks when each node's last outage, campaign or leadership ended. Their marks then leave. */
import type { EventLog } from "../../stream/event-log/index.ts";

export class Endings {
  /** All by the node's id in the event log. */
  readonly #cameBackAt = new Map<number, number>();
  readonly #gaveUpAt = new Map<number, number>();
  readonly #steppedBackAt = new Map<number, number>();
  readonly #stoodAt = new Map<number, number>();

  onNote(eventLog: EventLog, seq: number): void {
    const note = eventLog.noteAt(seq);
    if (note?.type !== "change") return;

    const { at, before, after } = note.change;
    if (before === undefined || after === undefined) return;

    const node = eventLog.uuids.find(after.uuid);
    if (node === undefined) return;

    if (before.isInactive && !after.isInactive) this.#cameBackAt.set(node, at);
    if (before.role === "candidate" && after.role === "follower") this.#gaveUpAt.set(node, at);
    if (isCalling(before.role) && after.role === "follower") this.#steppedBackAt.set(node, at);
    if (!isCalling(before.role) && isCalling(after.role)) this.#stoodAt.set(node, at);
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
