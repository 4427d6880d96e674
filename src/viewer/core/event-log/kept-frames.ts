/**
 * Keeps the text of the frames behind the event log's newest records, so that users can read what
 * was sent. When it is full, the kind of record that takes the most room loses its oldest, so
 * heartbeats don't push out rare messages.
 */
import { copyString } from "../base/index.ts";

/** A frame's text. All records that come from one frame share this object. */
export interface FrameText {
  wire: string;
  /** The text is known to be exactly what came off a socket. */
  readonly isVerbatim: boolean;
}

export interface KeptMessage {
  /** The sequence number of the record in the event log. */
  readonly seq: number;
  readonly frame: FrameText;
  /** The message's position among those of the frame that could be read. */
  readonly position: number;
}

/** Records that are dropped together, which is cheaper than dropping each. */
interface Block {
  /** The sequence number of its first record. */
  readonly first: number;
  readonly messages: KeptMessage[];
  lastFrame: FrameText;
  size: number;
}

/** The records of one kind, oldest first. */
interface Bucket {
  readonly blocks: Block[];
  newest: Block | undefined;
  size: number;
}

/** The most characters in all frames, and in one. */
export const KEPT_LIMIT = 2_000_000;
const FRAME_LIMIT = KEPT_LIMIT / 4;
/** What a record costs apart from its frame's text, in characters. */
const RECORD_SIZE = 64;
const BLOCK_SIZE = 24_000;
/** Further kinds share buckets, so that the fullest is quickly found. */
const EVENT_BUCKETS = 63;
/** The number of records after which a frame that is still kept counts as long-lived. */
const LONG_LIFE = 131_072;

export class KeptFrames {
  /** Whether any message has come, kept or not. */
  hasMessages = false;
  readonly #changes: Bucket = createBucket();
  readonly #buckets = [...Array.from({ length: EVENT_BUCKETS }, createBucket), this.#changes];
  #size = 0;
  /** The sequence number up to which `#copyBefore` has copied the texts. */
  #copiedUntil = 0;

  /** `kind` is the number of an event's kind, and absent for a change of a node. */
  add(message: KeptMessage, kind?: number): void {
    this.hasMessages = true;
    if (message.frame.wire.length > FRAME_LIMIT) return;
    const bucket = kind === undefined ? undefined : this.#buckets[kind % EVENT_BUCKETS];
    this.#put(bucket ?? this.#changes, message);
    while (this.#size > KEPT_LIMIT) this.#evictBlock();
    if (message.seq >= this.#copiedUntil + 2 * LONG_LIFE) this.#copyBefore(message.seq - LONG_LIFE);
  }

  at(seq: number): KeptMessage | undefined {
    return this.#between(seq, seq + 1)[0];
  }

  /** Forgets the records from `next` on, whose numbers the event log will use again. */
  cut(next: number): void {
    this.#copiedUntil = Math.min(this.#copiedUntil, next);
    this.#size = 0;
    for (const bucket of this.#buckets) {
      const messages = bucket.blocks.flatMap((block) => block.messages);
      Object.assign(bucket, createBucket());
      for (const message of messages) if (message.seq < next) this.#put(bucket, message);
    }
  }

  #between(first: number, end: number): readonly KeptMessage[] {
    return this.#buckets
      .flatMap(({ blocks }) => blocks.filter((block) => block.first < end))
      .flatMap(({ messages }) => messages.filter(({ seq }) => seq >= first && seq < end));
  }

  #put(bucket: Bucket, message: KeptMessage): void {
    const { seq, frame } = message;
    let block = bucket.newest;
    const isFrameCounted = block?.lastFrame === frame;
    if (block === undefined || (block.size >= BLOCK_SIZE && !isFrameCounted)) {
      block = { first: seq, messages: [], lastFrame: frame, size: 0 };
      bucket.blocks.push(block);
      bucket.newest = block;
    }

    const size = RECORD_SIZE + (isFrameCounted ? 0 : frame.wire.length);
    block.messages.push(message);
    block.lastFrame = frame;
    block.size += size;
    bucket.size += size;
    this.#size += size;
  }

  #evictBlock(): void {
    const fullest = this.#buckets.reduce((a, b) => (b.size > a.size ? b : a));
    const size = fullest.blocks.shift()?.size ?? 0;
    if (fullest.blocks.length === 0) fullest.newest = undefined;
    fullest.size -= size;
    this.#size -= size;
  }

  /** Copies long-lived texts: a line that was cut from a file keeps much of the file in memory. */
  #copyBefore(end: number): void {
    const old = this.#between(this.#copiedUntil, end);
    for (const frame of new Set(old.map((each) => each.frame))) frame.wire = copyString(frame.wire);
    this.#copiedUntil = end;
  }
}

function createBucket(): Bucket {
  return { blocks: [], newest: undefined, size: 0 };
}
