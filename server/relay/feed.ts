/** The stream as the relay stores it: the newest frames by number, and the current state. */
import { START, instant, requireValue } from "#viewer/core/base/index.ts";
import {
  type KnownNodes,
  type ClusterDraft,
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  markStale,
  openDraft,
  snapshotFrame,
} from "#viewer/core/cluster/index.ts";
import { Problems, carriedProblems } from "#workbench/core/stream/stream-state/index.ts";
import { type Message, decode, redactFrame } from "#viewer/core/protocol/index.ts";
import type { ExporterLink, StreamPosition } from "#viewer/core/relay/index.ts";
import { KeptPast } from "#workbench/core/stream/merge/index.ts";
import type { DecodedFrame } from "./upstream.ts";

interface RelayFeedOptions {
  /** A unique name for this run of the relay. It is part of every position in the stream. */
  readonly name: string;
  readonly limits?: RingLimits;
  readonly exporter: () => ExporterLink;
}

/**
 * The ring holds eight times the bytes that a viewer may lag, so that one can resume after a long
 * pause.
 */
const RING_LIMITS: RingLimits = { bytes: 8_388_608, frames: 65_536 };

/**
 * A `state` includes the problems that ended within this time, for slow viewers who missed them.
 */
const ENDED_MS = 600_000;
/** The most ids of withdrawn problems that a `state` repeats for viewers who missed them. */
const WITHDRAWN_LIMIT = 100;
/** How long a `state` with problems is cached. It carries a timestamp, which must stay fresh. */
const DATED_STATE_MS = 200;

export class RelayFeed {
  ring: FrameRing;
  epoch: string;
  readonly past = new KeptPast();
  /** Messages and frames that could not be understood. They are relayed all the same. */
  refusedCount = 0;
  readonly #link: () => ExporterLink;
  readonly #name: string;
  readonly #limits: RingLimits;
  #run = 1;
  #hasEvents = false;
  #cluster: ClusterDraft = openDraft(EMPTY_CLUSTER);
  #problems = new Problems();
  #withdrawn: string[] = [];
  /** The cached `state` message, shared by all viewers that join before the next change. */
  #state: { readonly text: string; readonly goodUntil: number } | undefined;

  constructor({ name, exporter, limits = RING_LIMITS }: RelayFeedOptions) {
    this.#link = exporter;
    this.#name = name;
    this.#limits = limits;
    this.ring = createFrameRing(limits);
    this.epoch = `${name}.1`;
  }

  /** The exporter has described a node on this connection. */
  get isDescribed(): boolean {
    return this.#cluster.isDescribed;
  }

  /**
   * Whether there is a state to send, even if it has only the members from an earlier connection.
   */
  get isKnown(): boolean {
    const { isDescribed, nodes, counts } = this.#cluster;
    return isDescribed || nodes.size > counts.ghosts || this.#problems.size > 0;
  }

  /** The connection to the exporter, as it is now. */
  exporter(): ExporterLink {
    return { ...this.#link(), ...(this.#hasEvents && { hasEvents: true }) };
  }

  /** The position of the newest frame. */
  position(): StreamPosition {
    return { epoch: this.epoch, seq: this.ring.head };
  }

  /** Adds the exporter's next frame. */
  addFrame(bytes: Buffer, at: number, known?: DecodedFrame): void {
    const received = known?.wire ?? bytes.toString("utf8");
    const wire = redactFrame(received);
    let events = 0;
    for (const decoded of wire === known?.wire ? known.messages : decode(wire)) {
      if (!decoded.ok) {
        this.refusedCount += 1;
      } else {
        if (decoded.value.type === "event") {
          events += 1;
        } else {
          this.#state = undefined;
        }
        apply(this.#cluster, decoded.value, START);
        this.#addProblems(decoded.value, at);
        this.past.add(decoded.value, known?.at ?? at);
      }
    }

    this.#hasEvents ||= events > 0;
    this.ring.put(wire === received ? bytes : Buffer.from(wire), wire.length, events, at);
  }

  /** The current state as the text of a `state` message. */
  state(now: number): string {
    if (this.#state === undefined || now > this.#state.goodUntil) {
      this.#state = this.#snapshot(this.#cluster, now);
    }
    return this.#state.text;
  }

  /** The same for a viewer that has missed frames, which a `state` alone would not tell it. */
  stateAfterGap(now: number): string {
    const origin = { ...this.#cluster.origin, afterGap: true } as const;
    return this.#snapshot({ ...this.#cluster, origin }, now).text;
  }

  #snapshot(cluster: KnownNodes, now: number): { text: string; goodUntil: number } {
    const carried = carriedProblems(this.#problems, instant(now), { since: now - ENDED_MS });
    const problems = [...this.#withdrawn.map((id) => ({ id })), ...(carried.problems ?? [])];
    const dated = problems.length > 0 && { ts: now + this.#problems.clockStart, problems };
    const text = snapshotFrame(cluster, undefined, dated || {});
    return { text, goodUntil: dated ? now + DATED_STATE_MS : Infinity };
  }

  #addProblems(message: Message, at: number): void {
    this.#problems.add(message, instant(at));
    if (message.type === "event" || message.problems === undefined) return;
    const ids = message.problems.flatMap(({ id, kind }) =>
      typeof id === "string" && kind === undefined ? id : [],
    );
    this.#withdrawn = [...this.#withdrawn, ...ids].slice(-WITHDRAWN_LIMIT);
  }

  /** Whether all frames after this position are still stored. */
  hasFramesSince({ epoch, seq }: StreamPosition): boolean {
    const { tail, head } = this.ring;
    return epoch === this.epoch && seq <= head && seq + 1 >= tail;
  }

  /**
   * Call this when the exporter is lost. It marks the state as stale, and numbers frames from 1
   * again.
   */
  startNewEpoch(): void {
    this.past.interrupt();
    this.#run += 1;
    this.epoch = `${this.#name}.${this.#run}`;
    this.ring = createFrameRing(this.#limits);
    this.#cluster = openDraft(markStale(closeDraft(this.#cluster)));
    this.#problems = new Problems();
    this.#withdrawn = [];
    this.#state = undefined;
  }
}

// Stores the newest frames of a stream by number, with limits for bytes and frames.

interface RingFrame {
  readonly bytes: Buffer;
  /** Length of the text, in UTF-16 units. */
  readonly length: number;
  /** The number of events in the frame. */
  readonly events: number;
  /** When the frame arrived, by the relay's clock. */
  readonly at: number;
  /** The stream's total bytes and events, up to and including this frame. */
  readonly totals: RingTotals;
}

/** Totals from the beginning of the stream. */
export interface RingTotals {
  readonly bytes: number;
  readonly events: number;
}

export interface RingLimits {
  readonly bytes: number;
  readonly frames: number;
}

function createFrameRing(limits: RingLimits) {
  /** Frame `seq` is in slot `seq % frames`. */
  const slots: (RingFrame | undefined)[] = [];
  let head = 0;
  let tail = 1;
  let sums: RingTotals = { bytes: 0, events: 0 };
  const frame = (seq: number): RingFrame =>
    requireValue(slots[seq % limits.frames], "the frame is stored");

  const before = (seq: number): RingTotals => {
    const { totals: until, bytes, events } = frame(seq);
    return { bytes: until.bytes - bytes.length, events: until.events - events };
  };

  const dropOldest = (): void => {
    slots[tail % limits.frames] = undefined;
    tail += 1;
  };

  const isTooLong = (): boolean => tail < head && sums.bytes - before(tail).bytes > limits.bytes;
  const put = (bytes: Buffer, length: number, events: number, at: number): void => {
    sums = { bytes: sums.bytes + bytes.length, events: sums.events + events };
    if (head - tail + 1 >= limits.frames) dropOldest();
    head += 1;
    slots[head % limits.frames] = { bytes, length, events, at, totals: sums };
    // The newest frame stays, however long it is.
    while (isTooLong()) dropOldest();
  };

  return {
    /** The number of the newest frame; 0 before the first. */
    get head() {
      return head;
    },
    /** The number of the oldest stored frame; `head + 1` if there is none. */
    get tail() {
      return tail;
    },
    /** The totals of all frames. */
    get totals() {
      return sums;
    },
    put,
    /** The frame with that number, which must be stored. */
    frame,
    holds: (seq: number) => seq >= tail && seq <= head,
    /** The totals up to `seq`, which must be stored or the last one dropped. */
    totalsAt: (seq: number) => (seq === head ? sums : before(seq + 1)),
  };
}

export type FrameRing = ReturnType<typeof createFrameRing>;
