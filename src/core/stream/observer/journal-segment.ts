/** The frames from one copy of the observer to the next, with all that changed the cluster. */
import type { Instant } from "../../base/index.ts";
import { bytesOfNode } from "../cluster/index.ts";
import type { DecodeResult } from "../protocol/index.ts";
import { MessageWriter } from "./message-log.ts";
import type { Observer, ConnectionStatus } from "./observer.ts";
import { Templates } from "./templates.ts";

export interface JournalFrame {
  readonly at: Instant;
  readonly bytes: number;
  /** Events that change nothing but counts, which are not in `decoded`. */
  readonly events: number;
  readonly decoded: readonly DecodeResult[];
  readonly isUnderstood: boolean;
}

/** A frame, or a new status of the connection. */
export type JournalEntry<Status> = JournalFrame | { readonly at: Instant; readonly status: Status };

/** A segment ends after so many frames, and after so many nodes to apply when it is read. */
const FRAMES_LIMIT = 4_096;
const NODES_LIMIT = 4_096;
/** A copy of a large cluster is worth more frames. */
const COPY_SHARE = 32;
const TEMPLATES_LIMIT = 1_000_000;
/** Estimates of a copy of the observer, and of a place in its map of nodes. */
const OBSERVER_BYTES = 3_000;
const PLACE_BYTES = 50;
/** An instant, and the length as sent. */
const FRAME_BYTES = 12;

/** The first number of an entry: a new status, or a frame. */
export const STATUS = 0;
export const UNDERSTOOD = 1;
const NOT_UNDERSTOOD = 2;

export class JournalSegment<Status extends ConnectionStatus> {
  readonly at: Instant;
  /** The observer at the beginning. */
  readonly observer: Observer<Status>;
  /** The number of frames. */
  length = 0;
  readonly messages: MessageWriter;
  #at = new Float64Array(64);
  #bytes = new Uint32Array(64);
  /** The frames before the last entry of the log. */
  #logged = 0;
  /** Nodes to apply when the segment is read. */
  #work = 0;
  /** An estimate of the observer's memory. */
  readonly #copyBytes: number;

  /** `previous`: the segment before, with which this one shares what has not changed. */
  constructor(at: Instant, observer: Observer<Status>, previous?: JournalSegment<Status>) {
    this.at = at;
    this.observer = observer;
    const known = previous?.messages.templates;
    const hasRoom = known !== undefined && known.bytes < TEMPLATES_LIMIT;
    this.messages = new MessageWriter(hasRoom ? known : new Templates());
    const before = previous?.observer.cluster.nodes;
    let bytes = OBSERVER_BYTES;
    for (const [uuid, node] of observer.cluster.nodes) {
      bytes += PLACE_BYTES + (before?.get(uuid) === node ? 0 : bytesOfNode(node));
    }
    this.#copyBytes = bytes;
  }

  /** An estimate of its memory. */
  get byteSize(): number {
    return this.#copyBytes + this.#addedBytes;
  }

  /** `bytes`: the most that it may have, unless its copy of the observer needs more. */
  isFull(bytes: number): boolean {
    const { size } = this.observer.cluster.nodes;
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
    // A frame with just one event that changes nothing is in no log.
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
    // After a new connection all nodes are stale.
    this.#work += 1 + this.observer.cluster.nodes.size;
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
