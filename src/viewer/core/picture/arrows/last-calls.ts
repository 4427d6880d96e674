/**
 * Tracks the last heartbeats of leaders that have stepped down. A source may report them together
 * with the change of role, or after it, although they were sent before.
 */
import type { EventLog } from "../../event-log/index.ts";
import { followsLeader } from "../../protocol/index.ts";

/** A heartbeat may be reported this long after its sender has stepped down. */
const LATE_MS = 2_000;

export class LastCalls {
  /** Both by the node's id in the event log. */
  readonly #calledAt: number[] = [];
  readonly #steppedDownAt = new Map<number, number>();

  onCall(node: number, at: number): void {
    this.#calledAt[node] = at;
  }

  onNote(eventLog: EventLog, seq: number, at: number): void {
    const note = eventLog.noteAt(seq);
    if (note?.type !== "change") return;

    const { before, after } = note.change;
    const node = after && eventLog.uuids.find(after.uuid);
    if (node === undefined) return;

    if (after?.role === "leader") {
      this.#steppedDownAt.delete(node);
    } else if (before?.role === "leader" && followsLeader(after?.role)) {
      this.#steppedDownAt.set(node, at);
    }
  }

  /** The instant just after a former leader's last call; -Infinity for any other node. */
  endOf(node: number): number {
    const calledAt = this.#calledAt[node] ?? -Infinity;
    const latest = (this.#steppedDownAt.get(node) ?? -Infinity) + LATE_MS;
    return calledAt <= latest ? calledAt + 0.001 : -Infinity;
  }
}
