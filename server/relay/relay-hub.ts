/** Sends one exporter's stream to any number of viewers, of whom none can delay the others. */
import { type StateReason, type StreamPosition, positionText } from "#viewer/core/relay/index.ts";
import { TRY_AGAIN_LATER } from "../exporter/close-codes.ts";
import type { ProcessClock } from "../shared/clock.ts";
import type { RelayFeed, RingTotals } from "./feed.ts";
import type { RelayLog } from "./relay-log.ts";
import { BATCH_LIMIT, type FrameBatch, type StreamFormat } from "./stream-format.ts";
import type { DecodedFrame } from "./upstream.ts";

interface Lag {
  /** The age of the oldest frame that the viewer still waits for; 0 if it waits for none. */
  readonly milliseconds: number;
  readonly bytes: number;
}

/** How long frames are collected before they are sent as one batch. */
export const BATCH_MS = 16;
const BOOKMARK_MS = 5_000;
/** A viewer that is behind and reads nothing is disconnected after this time. */
export const STUCK_LIMIT_MS = 15_000;
const TICK_MS = 1_000;

interface RelayHubDeps {
  readonly feed: RelayFeed;
  readonly clock: ProcessClock;
  readonly log: RelayLog;
  readonly limits?: ViewerLimits;
}

export class RelayHub {
  readonly counts = {
    frames: 0,
    bytes: 0,
    joined: 0,
    /** Events that were skipped for slow viewers, who are told how many. */
    dropped: 0,
    /** How often a viewer fell too far behind and missed frames. */
    slow: 0,
    /** Viewers that were disconnected because they read nothing any more. */
    cut: 0,
  };
  readonly #feed: RelayFeed;
  readonly #clock: ProcessClock;
  readonly #log: RelayLog;
  readonly #limits: ViewerLimits;
  readonly #immediate = new Set<Subscriber>();
  readonly #batched = new Set<Subscriber>();
  /**
   * The last batch of each format, cached until the next frame for viewers at the same position.
   */
  readonly #batches = new Map<
    StreamFormat,
    { readonly from: number; readonly batch: FrameBatch }
  >();
  readonly #take: TakeBatch = (format, from) => this.#sharedBatch(format, from);
  #cancelFlush: (() => void) | undefined;
  #flushedAt = -Infinity;
  #unsent = 0;
  #cancelTick: () => void;
  #ticks = 0;

  constructor({ feed, clock, log, limits = VIEWER_LIMITS }: RelayHubDeps) {
    this.#limits = limits;
    this.#feed = feed;
    this.#clock = clock;
    this.#log = log;
    this.#cancelTick = clock.after(TICK_MS, () => this.#tick());
  }

  /** Sends the exporter's next frame. */
  addFrame(bytes: Buffer, known?: DecodedFrame): void {
    const now = this.#clock.now();
    this.counts.frames += 1;
    this.counts.bytes += bytes.length;
    this.#feed.addFrame(bytes, now, known);
    this.#batches.clear();
    for (const subscriber of this.#immediate) this.#pump(subscriber, now);
    if (this.#batched.size === 0) return;

    this.#unsent += bytes.length;
    if (this.#unsent >= BATCH_LIMIT) {
      this.#flush();
    }
    // The first frame after a pause is sent at once. Frames that follow closely are batched.
    else {
      this.#cancelFlush ??= this.#clock.after(this.#untilFlush(now), () => this.#flush());
    }
  }

  /** Tells the waiting viewers that the exporter is now connected. */
  onExporterConnected(): void {
    this.#sendBookmarks();
  }

  /** Disconnects every viewer, with a code that tells it to reconnect later. */
  onExporterLost(): void {
    this.#feed.startNewEpoch();
    this.#batches.clear();
    this.#dismiss(TRY_AGAIN_LATER, "the relay has lost its exporter; come back");
  }

  /** Adds a viewer that has the stream up to `since`. Returns a function that removes it. */
  join(viewer: RelayViewer, format: StreamFormat, since?: StreamPosition): () => void {
    const deps = { feed: this.#feed, limits: this.#limits, since };
    const subscriber = new Subscriber(viewer, format, deps);
    const set = format.isBatched ? this.#batched : this.#immediate;
    set.add(subscriber);
    this.counts.joined += 1;
    viewer.onDrain(() => {
      if (set.has(subscriber)) this.#pump(subscriber, this.#clock.now());
    });

    // Without a known state the viewer still gets its position.
    if (!this.#feed.isKnown && subscriber.isUpToDate) this.#bookmark(subscriber);
    this.#pump(subscriber, this.#clock.now());
    const from = since === undefined ? undefined : positionText(since);
    this.#log.debug("viewer joined", { protocol: format.name, since: from });

    return () => {
      if (set.delete(subscriber)) this.#log.debug("viewer left", { protocol: format.name });
    };
  }

  /** How far each viewer is behind. */
  lags(): readonly Lag[] {
    const now = this.#clock.now();
    return [...this.#immediate, ...this.#batched].map(({ waitingSince, bytesBehind }) => ({
      milliseconds: waitingSince === undefined ? 0 : now - waitingSince,
      bytes: bytesBehind,
    }));
  }

  viewersOf(format: StreamFormat): number {
    const all = [...this.#immediate, ...this.#batched];
    return all.filter((subscriber) => subscriber.format === format).length;
  }

  /** Disconnects every viewer with this code and reason. */
  close(code: number, reason: string): void {
    this.#cancelTick();
    this.#cancelFlush?.();
    this.#dismiss(code, reason);
  }

  #dismiss(code: number, reason: string): void {
    for (const set of [this.#immediate, this.#batched]) {
      for (const { viewer } of set) viewer.close(code, reason);
      set.clear();
    }
  }

  #sharedBatch(format: StreamFormat, from: number): FrameBatch {
    const before = this.#batches.get(format);
    if (before?.from === from) return before.batch;
    const batch = format.batch(this.#feed.ring, this.#feed.epoch, from);
    this.#batches.set(format, { from, batch });
    return batch;
  }

  #untilFlush(now: number): number {
    return Math.max(0, this.#flushedAt + BATCH_MS - now);
  }

  #flush(): void {
    this.#cancelFlush?.();
    this.#cancelFlush = undefined;
    this.#unsent = 0;
    const now = this.#clock.now();
    this.#flushedAt = now;
    for (const subscriber of this.#batched) this.#pump(subscriber, now);
  }

  #pump(subscriber: Subscriber, now: number): void {
    const wasSlow = subscriber.slowSince !== undefined;
    const dropped = subscriber.sendPending(this.#take, now);
    const isSlow = subscriber.slowSince !== undefined;
    this.counts.dropped += dropped;
    if (wasSlow === isSlow) return;

    const protocol = subscriber.format.name;
    if (isSlow) {
      this.counts.slow += 1;
      this.#log.warn("viewer too slow", { protocol });
    } else {
      this.#log.info("viewer restated", { protocol, dropped });
    }
  }

  #tick(): void {
    this.#cancelTick = this.#clock.after(TICK_MS, () => this.#tick());
    this.#flush();
    const now = this.#clock.now();
    for (const set of [this.#immediate, this.#batched]) {
      for (const subscriber of set) {
        if (set === this.#immediate) this.#pump(subscriber, now);
        if (subscriber.stuckFor(now) < STUCK_LIMIT_MS) continue;
        set.delete(subscriber);
        this.counts.cut += 1;
        const { name: protocol } = subscriber.format;
        this.#log.warn("viewer cut", { protocol, code: TRY_AGAIN_LATER });
        subscriber.viewer.close(TRY_AGAIN_LATER, "too slow to follow the stream; come back");
      }
    }

    this.#ticks += 1;
    if (this.#ticks % (BOOKMARK_MS / TICK_MS) === 0) this.#sendBookmarks();
  }

  #sendBookmarks(): void {
    for (const subscriber of this.#batched) if (subscriber.isUpToDate) this.#bookmark(subscriber);
  }

  #bookmark({ format, viewer }: Subscriber): void {
    const bytes = format.bookmark({ ...this.#feed.position(), exporter: this.#feed.exporter() });
    if (bytes !== undefined) viewer.send(bytes);
  }
}

// Tracks one viewer's position in the stream. A viewer has no queue of its own, but reads from the
// shared ring. If it falls too far behind, it skips frames and gets the current `state` instead.

/** The part of a socket that is used here. */
export interface RelayViewer {
  /** Bytes that the viewer has not read yet. */
  readonly bufferedAmount: number;
  send(bytes: Buffer): void;
  close(code: number, reason: string): void;
  /** Calls back whenever a full socket is empty again. */
  onDrain(callback: () => void): void;
}

export interface ViewerLimits {
  /** At most this many unread bytes are given to a socket. */
  readonly socketBytes: number;
  /** How many bytes a viewer may be behind, apart from the next frame. */
  readonly queueBytes: number;
}

export const VIEWER_LIMITS: ViewerLimits = { socketBytes: 65_536, queueBytes: 1_048_576 };

/** Returns the frames from the ring, as a batch that other viewers share. */
type TakeBatch = (format: StreamFormat, from: number) => FrameBatch;

interface SubscriberDeps {
  readonly feed: RelayFeed;
  readonly limits: ViewerLimits;
  /** The position up to which the viewer already has the stream. */
  readonly since: StreamPosition | undefined;
}

class Subscriber {
  readonly viewer: RelayViewer;
  readonly format: StreamFormat;
  readonly #feed: RelayFeed;
  readonly #limits: ViewerLimits;
  /** The last frame that was sent or skipped, and the totals up to it. */
  #seq: number;
  #sums: RingTotals;
  /** Why the viewer needs a `state`; undefined if it needs none. */
  #stateReason: StateReason | undefined;
  /** When the viewer fell too far behind; undefined while it keeps up. */
  #slowSince: number | undefined;
  /**
   * The unsent bytes and the position at the last call of `stuckFor`. `at` is when the viewer last
   * made progress.
   */
  #lastCheck = { at: 0, waiting: 0, seq: 0 };

  constructor(viewer: RelayViewer, format: StreamFormat, { feed, limits, since }: SubscriberDeps) {
    this.#limits = limits;
    this.viewer = viewer;
    this.format = format;
    this.#feed = feed;
    const resumes = since !== undefined && feed.hasFramesSince(since);
    this.#seq = resumes ? since.seq : feed.ring.head;
    this.#sums = feed.ring.totalsAt(this.#seq);

    if (since === undefined) {
      this.#stateReason = "joined";
    } else {
      this.#stateReason = resumes ? "resumed" : "lost";
    }
  }

  get slowSince(): number | undefined {
    return this.#slowSince;
  }

  get isUpToDate(): boolean {
    return this.#slowSince === undefined && this.#seq === this.#feed.ring.head;
  }

  /** Bytes that are still to be sent; 0 while frames are skipped. */
  get bytesBehind(): number {
    return this.#slowSince === undefined ? this.#feed.ring.totals.bytes - this.#sums.bytes : 0;
  }

  /** Since when the viewer has been waiting for a frame; undefined if it is up to date. */
  get waitingSince(): number | undefined {
    if (this.#slowSince !== undefined) return this.#slowSince;
    const { ring } = this.#feed;
    return this.#seq < ring.head ? ring.frame(this.#seq + 1).at : undefined;
  }

  /** For how many milliseconds a slow viewer has read nothing. Has to be called regularly. */
  stuckFor(now: number): number {
    const waiting = this.viewer.bufferedAmount;
    const took = waiting < this.#lastCheck.waiting || this.#seq > this.#lastCheck.seq;
    const at = this.#slowSince === undefined || took ? now : this.#lastCheck.at;
    this.#lastCheck = { at, waiting, seq: this.#seq };
    return now - at;
  }

  /** Sends as many frames as the socket has room for. Returns how many events were skipped. */
  sendPending(take: TakeBatch, now: number): number {
    const slowSince = this.#slowSince;
    if (slowSince !== undefined) {
      // A slow viewer first has to empty its socket, and then gets the current state.
      if (this.viewer.bufferedAmount > 0) return 0;
      if (this.#feed.isKnown) return this.#restate(now);
      // There is no state to send, so continue with the frames that are still stored.
      this.#slowSince = undefined;
    }

    this.#send(take);
    if (this.#seq < this.#feed.ring.head) {
      if (this.#isTooFarBehind()) {
        this.#slowSince = slowSince ?? now;
        if (this.viewer.bufferedAmount === 0 && this.#feed.isKnown) return this.#restate(now);
      }
    } else if (this.#stateReason !== undefined && this.#feed.isKnown) {
      this.#sendState(this.#stateReason, 0, now);
    }

    return 0;
  }

  #send(take: TakeBatch): void {
    const { viewer, format } = this;
    const { ring } = this.#feed;
    while (
      this.#seq < ring.head &&
      viewer.bufferedAmount < this.#limits.socketBytes &&
      ring.holds(this.#seq + 1)
    ) {
      const { bytes, until } = take(format, this.#seq + 1);
      viewer.send(bytes);
      this.#seq = until;
      this.#sums = ring.totalsAt(until);
    }
  }

  #isTooFarBehind(): boolean {
    const { ring } = this.#feed;
    const next = this.#seq + 1;
    // The next frame doesn't count, so that a single long frame can't make a viewer too slow.
    return (
      !ring.holds(next) ||
      this.bytesBehind - ring.frame(next).bytes.length > this.#limits.queueBytes
    );
  }

  #restate(now: number): number {
    this.#slowSince = undefined;
    const { ring } = this.#feed;
    const dropped = ring.totals.events - this.#sums.events;
    this.#seq = ring.head;
    this.#sums = ring.totals;
    this.#sendState("slow", dropped, now);
    return dropped;
  }

  #sendState(why: StateReason, dropped: number, now: number): void {
    this.#stateReason = undefined;
    const text = why === "slow" ? this.#feed.stateAfterGap(now) : this.#feed.state(now);
    const exporter = this.#feed.exporter();
    const packet = { ...this.#feed.position(), why, dropped, text, exporter };
    this.viewer.send(this.format.state(packet));
  }
}
