/**
 * Keeps the text of the frames behind the event log's newest records, so that users can read what
 * was sent. When it is full, the kind of record that takes the most room loses its oldest, so
 * heartbeats don't push out rare messages.
 */
import { copyString } from "../../base/index.ts";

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
interface Box {
  /** The sequence number of its first record. */
  readonly first: number;
  readonly messages: KeptMessage[];
  lastFrame: FrameText;
  size: number;
}

/** The records of one kind, oldest first. */
interface Shelf {
  readonly boxes: Box[];
  newest: Box | undefined;
  size: number;
}

/** The most characters in all frames, and in one. */
export const KEPT_LIMIT = 2_000_000;
const FRAME_LIMIT = KEPT_LIMIT / 4;
/** What a record costs apart from its frame's text, in characters. */
const RECORD_SIZE = 64;
const BOX_SIZE = 24_000;
/** Further kinds share shelves, so that the fullest is quickly found. */
const EVENT_SHELVES = 63;
/** The number of records after which a frame that is still kept counts as long-lived. */
const LONG_LIFE = 131_072;

export class KeptFrames {
  /** Whether any message has come, kept or not. */
  hasMessages = false;
  readonly #changes: Shelf = createShelf();
  readonly #shelves = [...Array.from({ length: EVENT_SHELVES }, createShelf), this.#changes];
  #size = 0;
  #copiedUntil = 0;

  /** `kind` is the number of an event's kind, and absent for a change of a node. */
  add(message: KeptMessage, kind?: number): void {
    this.hasMessages = true;
    if (message.frame.wire.length > FRAME_LIMIT) return;
    const shelf = kind === undefined ? undefined : this.#shelves[kind % EVENT_SHELVES];
    this.#put(shelf ?? this.#changes, message);
    while (this.#size > KEPT_LIMIT) this.#dropBox();
    if (message.seq >= this.#copiedUntil + 2 * LONG_LIFE) this.#copyBefore(message.seq - LONG_LIFE);
  }

  at(seq: number): KeptMessage | undefined {
    return this.#between(seq, seq + 1)[0];
  }

  /** Forgets the records from `next` on, whose numbers the event log will use again. */
  cut(next: number): void {
    this.#copiedUntil = Math.min(this.#copiedUntil, next);
    this.#size = 0;
    for (const shelf of this.#shelves) {
      const messages = shelf.boxes.flatMap((box) => box.messages);
      Object.assign(shelf, createShelf());
      for (const message of messages) if (message.seq < next) this.#put(shelf, message);
    }
  }

  #between(first: number, end: number): readonly KeptMessage[] {
    return this.#shelves
      .flatMap(({ boxes }) => boxes.filter((box) => box.first < end))
      .flatMap(({ messages }) => messages.filter(({ seq }) => seq >= first && seq < end));
  }

  #put(shelf: Shelf, message: KeptMessage): void {
    const { seq, frame } = message;
    let box = shelf.newest;
    const isCounted = box?.lastFrame === frame;
    if (box === undefined || (box.size >= BOX_SIZE && !isCounted)) {
      box = { first: seq, messages: [], lastFrame: frame, size: 0 };
      shelf.boxes.push(box);
      shelf.newest = box;
    }
    const size = RECORD_SIZE + (isCounted ? 0 : frame.wire.length);
    box.messages.push(message);
    box.lastFrame = frame;
    box.size += size;
    shelf.size += size;
    this.#size += size;
  }

  #dropBox(): void {
    const fullest = this.#shelves.reduce((a, b) => (b.size > a.size ? b : a));
    const size = fullest.boxes.shift()?.size ?? 0;
    if (fullest.boxes.length === 0) fullest.newest = undefined;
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

function createShelf(): Shelf {
  return { boxes: [], newest: undefined, size: 0 };
}
