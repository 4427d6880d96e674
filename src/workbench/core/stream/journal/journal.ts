/**
 * The *journal* stores everything received, with periodic copies of the stream state, so that the
 * cluster's state at any earlier instant can be rebuilt.
 *
 * It works like checkpoints and a write-ahead log. To show second 42, a reader takes the last
 * segment that began before then, and replays its frames up to second 42 on its copy of the
 * stream state, which holds the cluster's state.
 */
import { type Instant, requireValue } from "#viewer/core/base/index.ts";
import type { DecodeResult } from "#viewer/core/protocol/index.ts";
import { JournalSegment } from "./journal-segment.ts";
import { LogTape } from "./log-tape.ts";
import type { StreamState, ConnectionStatus } from "../stream-state/index.ts";

/**
 * What the journal needs of the event log. The two share one memory limit, and forget their oldest
 * parts together.
 */
export interface SharedMemory {
  /** The bytes of the shared limit that the event log leaves for the journal. */
  readonly spareBytes: number;
  /** Everything after this instant is in memory. */
  readonly from: Instant;
  forgetBefore(at: Instant): void;
}

const UNLIMITED: SharedMemory = {
  spareBytes: Infinity,
  from: -Infinity as Instant,
  forgetBefore: () => undefined,
};
/** A segment may take one part in this many of the memory, because segments are dropped whole. */
const SEGMENT_SHARE = 16;
/**
 * For frames with one event that changes nothing, the memory limit is checked only about once in
 * this many frames, because they are small.
 */
const PLAIN_FRAMES = 64;
const NOTHING: readonly DecodeResult[] = [];

export class Journal<Status extends ConnectionStatus = ConnectionStatus> {
  /** The segments, oldest first. There is always at least one, and the last is still growing. */
  readonly segments: JournalSegment<Status>[] = [];
  /** The live stream state, whose frames are logged here. */
  readonly streamState: StreamState<Status>;
  /** What the messages said about the replicated log. It has a limit of its own. */
  readonly logTape = new LogTape();
  readonly #eventLog: SharedMemory;
  /** The estimated memory of all segments but the last, in bytes. */
  #bytes = 0;
  #lastAt = 0 as Instant;

  constructor(streamState: StreamState<Status>, eventLog = UNLIMITED) {
    this.streamState = streamState;
    this.#eventLog = eventLog;
    this.#beginSegment();
  }

  /** The estimated memory of the journal, in bytes. */
  get byteSize(): number {
    return this.#bytes + this.#last.byteSize;
  }

  /**
   * Stores a frame. `events` counts its events that changed only counters, and `decoded` has the
   * rest.
   */
  addFrame(
    time: Instant,
    bytes: number,
    events: number,
    decoded = NOTHING,
    isUnderstood = true,
  ): void {
    const at = this.#advance(time);
    const last = this.#last;
    last.addFrame({ at, bytes, events, decoded, isUnderstood });
    if (decoded.length > 0 || events > 1 || last.length % PLAIN_FRAMES <= 1) this.enforceLimit();
  }

  addStatus(status: Status): void {
    this.#last.addStatus(this.#advance(status.at), status);
    this.enforceLimit();
  }

  /** Drops what came after the instant. The next segment starts with the stream state as it is now. */
  cut(at: Instant): void {
    // Drop the segments that start at or after the cut. That is all of them if a simulation goes
    // back to before its start. The last remaining segment may keep frames from after the cut,
    // which does no harm: readers stop where the next segment starts.
    while ((this.segments.at(-1)?.at ?? -Infinity) >= at) this.segments.pop();
    this.#bytes = this.segments.reduce((sum, { byteSize }) => sum + byteSize, 0);
    this.#lastAt = at;
    this.#beginSegment();
  }

  /** Starts a new segment when the last one is full, and drops the oldest if there is too much. */
  enforceLimit(): void {
    const eventLog = this.#eventLog;
    if (this.#last.isFull(eventLog.spareBytes / SEGMENT_SHARE)) {
      this.#last.end();
      this.#bytes += this.#last.byteSize;
      this.#beginSegment();
    }

    for (;;) {
      const first = this.segments[0];
      const second = this.segments[1];
      if (first === undefined || second === undefined) return;
      const isTooMuch = this.byteSize > eventLog.spareBytes;
      if (!isTooMuch && second.at > eventLog.from) return;
      this.segments.shift();
      this.#bytes -= first.byteSize;
      if (isTooMuch) eventLog.forgetBefore(second.at);
    }
  }

  get #last(): JournalSegment<Status> {
    return requireValue(this.segments.at(-1), "a journal has a segment");
  }

  /**
   * Returns `at`, or the latest instant so far if that is later, so that time never runs backwards.
   */
  #advance(at: Instant): Instant {
    if (at > this.#lastAt) this.#lastAt = at;
    return this.#lastAt;
  }

  #beginSegment(): void {
    const previous = this.segments.at(-1);
    this.segments.push(new JournalSegment(this.#lastAt, this.streamState.copy(), previous));
  }
}
