/**
 * Decodes what etcd's members send each other, from chunks that may end anywhere. The framing is
 * that of etcd's `rafthttp`, and the fields are those of its `raft.proto`.
 */
import type { Reader } from "protobufjs/minimal.js";
import {
  NO_BYTES,
  bytesIn,
  bytesTag,
  numberIn,
  numberTag,
  readBytes,
  readNumber,
  readerOf,
  skipField,
} from "./protobuf-fields.ts";

const MESSAGE_FIELD = {
  type: numberTag(1),
  term: numberTag(4),
  logTerm: numberTag(5),
  index: numberTag(6),
  entries: bytesTag(7),
  commit: numberTag(8),
  snapshot: bytesTag(9),
  reject: numberTag(10),
};
const ENTRY_FIELD = {
  type: numberTag(1),
  term: numberTag(2),
  index: numberTag(3),
  data: bytesTag(4),
};
const SNAPSHOT_FIELD = { metadata: bytesTag(2) };
const METADATA_FIELD = { index: numberTag(2), term: numberTag(3) };

/** The values of `MessageType` that travel between members. */
export const MESSAGE = {
  proposal: 2,
  append: 3,
  appendReply: 4,
  vote: 5,
  voteReply: 6,
  snapshot: 7,
  heartbeat: 8,
  heartbeatReply: 9,
  transferLeader: 13,
  timeoutNow: 14,
  readIndex: 15,
  readIndexReply: 16,
  preVote: 17,
  preVoteReply: 18,
} as const;

export interface WireEntry {
  /** 0 for a normal entry; any other value is a membership change. */
  type: number;
  term: number;
  index: number;
  data: Buffer;
}

/** A Raft message. It has no sender or receiver, because the connection identifies both. */
export interface WireMessage {
  type: number;
  term: number;
  /**
   * `index` and `logTerm` identify the entry before an append, a candidate's last entry, or the
   * last entry in a snapshot.
   */
  index: number;
  logTerm: number;
  entries: WireEntry[];
  commit: number;
  isRejected: boolean;
}

/**
 * `message` and `msgapp` are the two endless streams, and `snapshot` is one message followed by a
 * database. A number is the length of a body that is one message.
 */
export type WireFormat = "message" | "msgapp" | "snapshot" | number;

/** The longest message that is decoded, in bytes. etcd's have about 2.5 MB at most. */
const MESSAGE_LIMIT = 16_777_216;

/**
 * A generator that yields how many bytes it needs next, and is resumed with a reader of them.
 */
type Parser<Result = void> = Generator<number, Result, Reader>;

export class WireDecoder {
  /** Set once bytes could not be decoded. The rest of the connection is then ignored. */
  isBroken = false;
  readonly #parser: Parser;
  #decoded: WireMessage[] = [];
  /** How many bytes the parser is waiting for; undefined once it has ended. */
  #needed: number | undefined = 0;
  #parts: Buffer[] = [];
  #held = 0;

  constructor(format: WireFormat) {
    this.#parser = parse(format, (message) => this.#decoded.push(message));
  }

  /** Returns the messages that this chunk completes. */
  push(chunk: Buffer): readonly WireMessage[] {
    this.#decoded = [];
    try {
      this.#read(chunk);
    } catch {
      this.isBroken = true;
      this.#needed = undefined;
    }
    return this.#decoded;
  }

  #read(chunk: Buffer): void {
    // Moving one reader along the chunk is much cheaper than making a Buffer for each part.
    const reader = readerOf(chunk);
    let at = 0;
    while (this.#needed !== undefined) {
      const end = at + this.#needed - this.#held;
      if (end > chunk.length) {
        if (at < chunk.length) this.#parts.push(chunk.subarray(at));
        this.#held += chunk.length - at;
        return;
      }

      reader.pos = at;
      reader.len = end;
      const part = this.#held === 0 ? reader : this.#joinParts(chunk.subarray(at, end));
      at = end;
      this.#needed = this.#parser.next(part).value ?? undefined;
    }
  }

  #joinParts(last: Buffer): Reader {
    const bytes = Buffer.concat([...this.#parts, last]);
    this.#parts = [];
    this.#held = 0;
    return readerOf(bytes);
  }
}

function* parse(format: WireFormat, emit: (message: WireMessage) => void): Parser {
  if (format === "msgapp") {
    yield* parseAppends(emit);
  } else if (format === "snapshot") {
    emit(readMessage(yield readLength(yield 8)));
  } else if (format !== "message") {
    emit(readMessage(yield withinLimit(format)));
  } else {
    for (;;) {
      const message = readMessage(yield readLength(yield 8));
      // A heartbeat without a term is not a Raft message: it only keeps the connection alive.
      if (message.type !== MESSAGE.heartbeat || message.term > 0) emit(message);
    }
  }
}

const KEEP_ALIVE = 0;
const NEXT_ENTRIES = 1;
const WHOLE_APPEND = 2;

/**
 * Parses the `msgapp` stream, in which an append that continues the previous one omits its term and
 * index.
 */
function* parseAppends(emit: (message: WireMessage) => void): Parser {
  let term = 0;
  let index = 0;
  for (;;) {
    const form = (yield 1).uint32();
    if (form === KEEP_ALIVE) continue;

    let message: WireMessage;
    if (form === WHOLE_APPEND) {
      message = readMessage(yield readLength(yield 8));
    } else if (form === NEXT_ENTRIES && term > 0) {
      message = yield* nextEntries(term, index);
    } else {
      throw new RangeError("an append has an unknown form");
    }

    term = message.term;
    index = message.index + message.entries.length;
    emit(message);
  }
}

function* nextEntries(term: number, index: number): Parser<WireMessage> {
  const entries: WireEntry[] = [];
  let size = 0;
  for (let left = readBigEndian(yield 8); left > 0; left -= 1) {
    const length = readBigEndian(yield 8);
    size = withinLimit(size + 8 + length);
    entries.push(readEntry(yield length));
  }

  const commit = readBigEndian(yield 8);
  const type = MESSAGE.append;
  return checked({ type, term, index, logTerm: term, entries, commit, isRejected: false });
}

function readLength(reader: Reader): number {
  return withinLimit(readBigEndian(reader));
}

function withinLimit(length: number): number {
  if (length <= MESSAGE_LIMIT) return length;
  throw new RangeError("a message is too long");
}

/** Reads a number of the framing, which is not protobuf: it has eight bytes, the highest first. */
function readBigEndian({ buf, pos }: Reader): number {
  const bytes = buf as Buffer;
  return bytes.readUInt32BE(pos) * 2 ** 32 + bytes.readUInt32BE(pos + 4);
}

function readMessage(reader: Reader): WireMessage {
  const message: WireMessage = {
    type: 0,
    term: 0,
    index: 0,
    logTerm: 0,
    entries: [],
    commit: 0,
    isRejected: false,
  };

  const start = reader.pos;
  while (reader.pos < reader.len) {
    const tag = reader.tag();
    if (tag === MESSAGE_FIELD.type) {
      message.type = readNumber(reader);
    } else if (tag === MESSAGE_FIELD.term) {
      message.term = readNumber(reader);
    } else if (tag === MESSAGE_FIELD.logTerm) {
      message.logTerm = readNumber(reader);
    } else if (tag === MESSAGE_FIELD.index) {
      message.index = readNumber(reader);
    } else if (tag === MESSAGE_FIELD.entries) {
      message.entries.push(readEntry(readerOf(readBytes(reader))));
    } else if (tag === MESSAGE_FIELD.commit) {
      message.commit = readNumber(reader);
    } else if (tag === MESSAGE_FIELD.reject) {
      message.isRejected = reader.bool();
    } else {
      skipField(reader, tag);
    }
  }

  if (message.type === MESSAGE.snapshot) {
    // The snapshot is read in a second pass, because every other message may have an empty one.
    const snapshot = bytesIn(reader.raw(start, reader.len) as Buffer, MESSAGE_FIELD.snapshot);
    const metadata = bytesIn(snapshot, SNAPSHOT_FIELD.metadata);
    message.index = numberIn(metadata, METADATA_FIELD.index);
    message.logTerm = numberIn(metadata, METADATA_FIELD.term);
  }

  return checked(message);
}

function readEntry(reader: Reader): WireEntry {
  const entry: WireEntry = { type: 0, term: 0, index: 0, data: NO_BYTES };
  while (reader.pos < reader.len) {
    const tag = reader.tag();
    if (tag === ENTRY_FIELD.type) {
      entry.type = readNumber(reader);
    } else if (tag === ENTRY_FIELD.term) {
      entry.term = readNumber(reader);
    } else if (tag === ENTRY_FIELD.index) {
      entry.index = readNumber(reader);
    } else if (tag === ENTRY_FIELD.data) {
      entry.data = readBytes(reader);
    } else {
      skipField(reader, tag);
    }
  }

  return entry;
}

const TYPES: ReadonlySet<number> = new Set(Object.values(MESSAGE));

/** Throws unless the message is plausible for Raft, since other bytes may be valid protobuf too. */
function checked(message: WireMessage): WireMessage {
  const { type, term, index, logTerm, commit, entries } = message;
  const isInOrder =
    type !== MESSAGE.append || entries.every((entry, n) => entry.index === index + n + 1);
  const isExact = Math.max(term, index, logTerm, commit) <= Number.MAX_SAFE_INTEGER;
  if (TYPES.has(type) && isInOrder && isExact) return message;
  throw new RangeError("this is no message of Raft");
}
