/** Counts a session's frames, messages and refusals. Mutable: every message updates it. */
import { type Instant, duration } from "../../base/index.ts";
import type { ClusterNode } from "../cluster/index.ts";
import type { Message, DecodeError, RefusalReason } from "../protocol/index.ts";

export interface Tally {
  /** `bytes`: the frame's length as sent. */
  frame(bytes: number): void;
  message(type: Message["type"], count?: number): void;
  refusal(at: Instant, refusal: DecodeError): void;
  connected(): void;
  /** All messages that were understood. */
  readonly total: number;
  readonly hasEvents: boolean;
  /** The rate is measured from call to call. */
  counts(now: Instant, nodes: Iterable<ClusterNode>): ProtocolCounts;
  copy(): Tally;
}

/** The counts, without the rate. */
interface TallyState {
  frames: number;
  bytes: number;
  connections: number;
  refused: number;
  readonly refusedBy: Map<RefusalReason, number>;
  /** A ring: the refusal numbered `n` is at `(n - 1) % REFUSALS_LIMIT`. */
  readonly ring: NumberedRefusal[];
  readonly messages: Record<Message["type"], number>;
}

/** The rate averages over about this time. */
const RATE_WINDOW = duration(2_000);

const NOTHING = (): TallyState => ({
  frames: 0,
  bytes: 0,
  connections: 0,
  refused: 0,
  refusedBy: new Map(),
  ring: [],
  messages: { state: 0, nodechange: 0, event: 0 },
});

export function createTally(counted: TallyState = NOTHING()): Tally {
  const { refusedBy, ring, messages } = counted;
  const rate = createRate();
  const total = (): number => messages.state + messages.nodechange + messages.event;

  return {
    get total() {
      return total();
    },
    get hasEvents() {
      return messages.event > 0;
    },
    frame(length) {
      counted.frames += 1;
      counted.bytes += length;
    },
    message(type, count = 1) {
      messages[type] += count;
    },
    refusal(at, refusal) {
      ring[counted.refused % REFUSALS_LIMIT] = { ...refusal, at, number: counted.refused + 1 };
      counted.refused += 1;
      refusedBy.set(refusal.reason, (refusedBy.get(refusal.reason) ?? 0) + 1);
    },
    connected() {
      counted.connections += 1;
    },
    counts(now, nodes) {
      let contradictions = 0;
      for (const node of nodes) if (node.hasSeveralRoles) contradictions += 1;
      const { frames, bytes, connections, refused } = counted;
      return {
        frames,
        bytes,
        connections,
        refused,
        refusedBy: new Map(refusedBy),
        refusals: ring.toSorted((a, b) => b.number - a.number),
        contradictions,
        messages: { ...messages },
        rate: rate(total(), now),
      };
    },
    copy: () =>
      createTally({
        ...counted,
        refusedBy: new Map(refusedBy),
        ring: [...ring],
        messages: { ...messages },
      }),
  };
}

/** Messages per second, smoothed: recent calls count more. */
function createRate(): (total: number, now: Instant) => number {
  let lastTotal = 0;
  let lastAt = 0;
  let rate = 0;
  return (total, now) => {
    const elapsed = now - lastAt;
    // After a cut, counting starts again.
    if (elapsed < 0) [lastTotal, lastAt] = [total, now];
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
export const NO_COUNTS: ProtocolCounts = {
  frames: 0,
  bytes: 0,
  messages: { state: 0, nodechange: 0, event: 0 },
  refused: 0,
  refusedBy: new Map(),
  refusals: [],
  connections: 0,
  rate: 0,
  contradictions: 0,
};
