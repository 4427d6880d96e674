/**
 * One segment of the journal: a copy of the stream state, and the frames that arrived after it.
 * Replaying the frames on the copy gives the cluster at any instant in the segment.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import { bytesOfNode } from "#viewer/core/cluster/index.ts";
import type { DecodeResult } from "#viewer/core/protocol/index.ts";
import { MessageWriter } from "./message-log.ts";
import type { StreamState, ConnectionStatus } from "../stream-state/index.ts";
import { TemplateTable } from "./templates.ts";

export interface JournalFrame {
  readonly at: Instant;
  readonly bytes: number;
  /** The number of events in the frame that changed only counters. They are not in `decoded`. */
  readonly events: number;
  readonly decoded: readonly DecodeResult[];
  readonly isUnderstood: boolean;
}

/** A frame, or a new status of the connection. */
export type JournalEntry<Status> = JournalFrame | { readonly at: Instant; readonly status: Status };

/** The most frames in a segment, and the most node updates that replaying it may take. */
const FRAMES_LIMIT = 4_096;
const NODES_LIMIT = 4_096;
/**
 * Each segment starts with a copy of the cluster, so large clusters get longer segments: this many
 * node updates for each node.
 */
const COPY_SHARE = 32;
const TEMPLATES_LIMIT = 1_000_000;
/** The estimated sizes of a copy of the stream state, and of one entry in its map of nodes. */
const STREAM_STATE_BYTES = 3_000;
const MAP_ENTRY_BYTES = 50;
/** The bytes that each frame takes: 8 for its instant, and 4 for its length. */
const FRAME_BYTES = 12;

/**
 * The code for an entry's type: a new connection status, or a frame that was or wasn't understood.
 */
export const STATUS = 0;
export const UNDERSTOOD = 1;
const NOT_UNDERSTOOD = 2;

export class JournalSegment<Status extends ConnectionStatus> {
  readonly at: Instant;
  /** A copy of the stream state as it was when the segment began. */
  readonly streamState: StreamState<Status>;
  /** The number of frames. */
  length = 0;
  readonly messages: MessageWriter;
  #at = new Float64Array(64);
  #bytes = new Uint32Array(64);
  /** The number of frames that preceded the last entry written to `messages`. */
  #logged = 0;
  /** The number of messages and node updates that replaying the segment takes. */
  #work = 0;
  /** An estimate of the stream state's memory. */
  readonly #copyBytes: number;

  /**
   * Starts a segment. It shares templates and unchanged nodes with `previous`, the segment before.
   */
  constructor(at: Instant, streamState: StreamState<Status>, previous?: JournalSegment<Status>) {
    this.at = at;
    this.streamState = streamState;
    const known = previous?.messages.templates;
    const hasRoom = known !== undefined && known.bytes < TEMPLATES_LIMIT;
    this.messages = new MessageWriter(hasRoom ? known : new TemplateTable());
    const before = previous?.streamState.cluster.nodes;
    let bytes = STREAM_STATE_BYTES;
    for (const [uuid, node] of streamState.cluster.nodes) {
      bytes += MAP_ENTRY_BYTES + (before?.get(uuid) === node ? 0 : bytesOfNode(node));
    }

    this.#copyBytes = bytes;
  }

  /** The estimated memory of the segment, in bytes. */
  get byteSize(): number {
    return this.#copyBytes + this.#addedBytes;
  }

  /**
   * Whether it is time for a new segment. The frames may take up to `bytes`, or as much as the copy
   * of the stream state if that is more.
   */
  isFull(bytes: number): boolean {
    const { size } = this.streamState.cluster.nodes;
    return (
      this.length >= FRAMES_LIMIT ||
      this.#work >= Math.max(NODES_LIMIT, size * COPY_SHARE) ||
      this.#addedBytes > Math.max(bytes, this.#copyBytes)
    );
  }

  get #addedBytes(): number {
    return this.#at.length * FRAME_BYTES + this.messages.byteSize;
  }

  atOf(frame: number): Instant {
    return (this.#at[frame] ?? 0) as Instant;
  }

  bytesOf(frame: number): number {
    return this.#bytes[frame] ?? 0;
  }

  addFrame({ at, bytes, events, decoded, isUnderstood }: JournalFrame): void {
    if (this.length === this.#at.length) this.#resize(this.length * 2);
    this.#at[this.length] = at;
    this.#bytes[this.length] = bytes;

    // The most common frame has one event that changes nothing. Only its time and length are
    // stored.
    if (events !== 1 || decoded.length > 0) {
      this.#beginEntry();
      const { log } = this.messages;
      log.writeCount(isUnderstood ? UNDERSTOOD : NOT_UNDERSTOOD);
      log.writeCount(events);
      log.writeCount(decoded.length);
      for (const one of decoded) this.#addMessage(one);
    }

    this.length += 1;
  }

  addStatus(at: Instant, status: Status): void {
    this.#beginEntry();
    this.messages.log.writeCount(STATUS);
    this.messages.addObject({ at, status });
    // Replaying a new connection marks every node as stale, which is one update for each.
    this.#work += 1 + this.streamState.cluster.nodes.size;
  }

  /** Frees what is needed only for further frames. */
  end(): void {
    this.#resize(this.length);
    this.messages.end();
  }

  #beginEntry(): void {
    this.messages.log.writeCount(this.length - this.#logged);
    this.#logged = this.length;
  }

  #addMessage(decoded: DecodeResult): void {
    this.messages.write(decoded);
    this.#work += 1;
    if (!decoded.ok) return;
    const message = decoded.value;
    if (message.type === "event") return;
    this.#work += message.type === "state" ? message.nodes.length : 1;
  }

  #resize(length: number): void {
    const at = this.#at;
    const bytes = this.#bytes;
    this.#at = new Float64Array(length);
    this.#bytes = new Uint32Array(length);
    this.#at.set(at.subarray(0, length));
    this.#bytes.set(bytes.subarray(0, length));
  }
}
