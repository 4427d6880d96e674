/**
 * Counts a session's frames, messages and *refusals*, which are the messages that were invalid.
 * Mutable: every message updates it.
 */
import { type Instant, duration, START } from "#viewer/core/base/index.ts";
import type { ClusterNode } from "#viewer/core/cluster/index.ts";
import type { Message, DecodeError, RefusalReason } from "#viewer/core/protocol/index.ts";

/** The rate averages over about this time. */
const RATE_WINDOW = duration(2_000);

export class MessageCounts {
  #sums = { frames: 0, bytes: 0, connections: 0, refused: 0 };
  #messages = { state: 0, nodechange: 0, event: 0 };
  #refusedBy = new Map<RefusalReason, number>();
  /** The latest refusals, in a ring buffer. Refusal number `n` is at `(n - 1) % REFUSALS_LIMIT`. */
  #ring: NumberedRefusal[] = [];
  readonly #rate = createRate();

  /** The number of messages that were understood. */
  get total(): number {
    return this.#messages.state + this.#messages.nodechange + this.#messages.event;
  }

  get hasEvents(): boolean {
    return this.#messages.event > 0;
  }

  /** Counts a frame. `bytes` is its length as sent. */
  addFrame(bytes: number): void {
    this.#sums.frames += 1;
    this.#sums.bytes += bytes;
  }

  addMessage(type: Message["type"], count = 1): void {
    this.#messages[type] += count;
  }

  addRefusal(at: Instant, refusal: DecodeError): void {
    this.#sums.refused += 1;
    const number = this.#sums.refused;
    this.#ring[(number - 1) % REFUSALS_LIMIT] = { ...refusal, at, number };
    this.#refusedBy.set(refusal.reason, (this.#refusedBy.get(refusal.reason) ?? 0) + 1);
  }

  addConnection(): void {
    this.#sums.connections += 1;
  }

  /**
   * Returns a copy of the counts. Each call also updates the message rate, from the time since the
   * last.
   */
  snapshot(now: Instant, nodes: Iterable<ClusterNode>): ProtocolCounts {
    let contradictions = 0;
    for (const node of nodes) if (node.hasSeveralRoles) contradictions += 1;

    return {
      ...this.#sums,
      refusedBy: new Map(this.#refusedBy),
      refusals: this.#ring.toSorted((a, b) => b.number - a.number),
      contradictions,
      messages: { ...this.#messages },
      rate: this.#rate(this.total, now),
    };
  }

  copy(): MessageCounts {
    const copy = new MessageCounts();
    copy.#sums = { ...this.#sums };
    copy.#messages = { ...this.#messages };
    copy.#refusedBy = new Map(this.#refusedBy);
    copy.#ring = [...this.#ring];
    return copy;
  }
}

/** Creates a function that turns a growing total into messages per second, as a moving average. */
function createRate(): (total: number, now: Instant) => number {
  let lastTotal = 0;
  let lastAt = 0;
  let rate = 0;

  return (total, now) => {
    const elapsed = now - lastAt;
    // Time has gone back because the history was cut, so measure from here.
    if (elapsed < 0) {
      lastTotal = total;
      lastAt = now;
    }

    if (elapsed < 100) return rate;
    const current = ((total - lastTotal) * 1_000) / elapsed;
    const weight = 1 - Math.exp(-elapsed / RATE_WINDOW);
    rate += (current - rate) * weight;
    if (rate < 0.05) rate = 0;
    lastTotal = total;
    lastAt = now;

    return rate;
  };
}

export interface NumberedRefusal extends DecodeError {
  readonly at: Instant;
  /** 1 for the first refusal of the session. */
  readonly number: number;
}

/** Counts for authors of exporters: how much arrived, of which type, and what was refused. */
export interface ProtocolCounts {
  readonly frames: number;
  /** Length of all frames in bytes, as sent. */
  readonly bytes: number;
  readonly messages: Readonly<Record<Message["type"], number>>;
  readonly refused: number;
  readonly refusedBy: ReadonlyMap<RefusalReason, number>;
  /** The newest refusals first; at most `REFUSALS_LIMIT`. */
  readonly refusals: readonly NumberedRefusal[];
  readonly connections: number;
  /** Messages per second, over the last few seconds. */
  readonly rate: number;
  /** Nodes whose last state claims several roles. */
  readonly contradictions: number;
}

export const REFUSALS_LIMIT = 50;
export const NO_COUNTS = new MessageCounts().snapshot(START, []);
