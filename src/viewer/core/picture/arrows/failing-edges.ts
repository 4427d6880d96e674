/**
 * Tracks the edges on which a source reports each message as sent, and a little later as failed.
 * There, "sent" doesn't mean "delivered", so the graph draws the report of the failure instead.
 */
import type { EventLog } from "../../event-log/index.ts";

/**
 * An edge counts as failing after `count` messages in a row were reported as sent and then as
 * failed. It stays so for `ms` after the last failure.
 */
const FAILING = { count: 2, ms: 5_000 };

interface LateFailures {
  readonly count: number;
  readonly at: number;
  /**
   * How long to wait for a report of failure. A message that has none by then counts as delivered.
   */
  readonly waitMs: number;
  /** When the first message after the last failure was sent. */
  sentAt?: number;
}

export class FailingEdges {
  readonly #edges = new Map<number, LateFailures>();

  noteLoss(eventLog: EventLog, seq: number, edge: number, at: number): void {
    const sent = eventLog.sentAs(seq);
    if (sent === undefined || sent < eventLog.first) return;
    const count = (this.#edges.get(edge)?.count ?? 0) + 1;
    const delay = at - (eventLog.columns.at[eventLog.indexOf(sent)] ?? at);
    this.#edges.set(edge, { count, at, waitMs: 2 * delay });
  }

  /** Notes a message that is reported as sent, and returns whether its edge is still failing. */
  noteSent(edge: number, at: number): boolean {
    const failures = this.#edges.get(edge);
    if (failures === undefined) return false;
    failures.sentAt ??= at;
    if (at - failures.sentAt <= failures.waitMs && at - failures.at <= FAILING.ms) {
      return failures.count >= FAILING.count;
    }
    this.#edges.delete(edge);
    return false;
  }
}
