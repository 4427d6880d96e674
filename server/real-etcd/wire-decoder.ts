/**
 * Decodes what etcd's members send each other, from chunks that may end anywhere. The framing is
 * that of etcd's `rafthttp`, and the fields are those of its `raft.proto`.
 */
import { FieldReader, NO_BYTES, bytesIn, numberIn } from "./field-reader.ts";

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
 * A generator that yields how many bytes it needs next, and is resumed with exactly those bytes.
 */
type Parser<Result = void> = Generator<number, Result, Buffer>;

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
    let at = 0;
    while (this.#needed !== undefined) {
      const end = at + this.#needed - this.#held;
      const part = chunk.subarray(at, end);
      if (end > chunk.length) {
        if (part.length > 0) this.#parts.push(part);
        this.#held += part.length;
        return;
      }
      const bytes = this.#held === 0 ? part : Buffer.concat([...this.#parts, part]);
      this.#parts = [];
      this.#held = 0;
      at = end;
      this.#needed = this.#parser.next(bytes).value ?? undefined;
    }
  }
}

function* parse(format: WireFormat, emit: (message: WireMessage) => void): Parser {
  if (format === "msgapp") yield* parseAppends(emit);
  else if (format === "snapshot") emit(readMessage(yield* withLength()));
  else if (format !== "message") emit(readMessage(yield withinLimit(format)));
  else {
    for (;;) {
      const message = readMessage(yield* withLength());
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
    const form = (yield 1)[0];
    if (form === KEEP_ALIVE) continue;
    let message: WireMessage;
    if (form === WHOLE_APPEND) message = readMessage(yield* withLength());
    else if (form === NEXT_ENTRIES && term > 0) message = yield* nextEntries(term, index);
    else throw new RangeError("an append has an unknown form");
    term = message.term;
    index = message.index + message.entries.length;
    emit(message);
  }
}

function* nextEntries(term: number, index: number): Parser<WireMessage> {
  const entries: WireEntry[] = [];
  let size = 0;
  for (let left = readNumber(yield 8); left > 0; left -= 1) {
    const length = readNumber(yield 8);
    size = withinLimit(size + 8 + length);
    entries.push(readEntry(yield length));
  }
  const commit = readNumber(yield 8);
  const type = MESSAGE.append;
  return checked({ type, term, index, logTerm: term, entries, commit, isRejected: false });
}

function* withLength(): Parser<Buffer> {
  return yield withinLimit(readNumber(yield 8));
}

function withinLimit(length: number): number {
  if (length <= MESSAGE_LIMIT) return length;
  throw new RangeError("a message is too long");
}

function readNumber(bytes: Buffer): number {
  return bytes.readUInt32BE(0) * 2 ** 32 + bytes.readUInt32BE(4);
}

function readMessage(bytes: Buffer): WireMessage {
  const message: WireMessage = {
    type: 0,
    term: 0,
    index: 0,
    logTerm: 0,
    entries: [],
    commit: 0,
    isRejected: false,
  };
  const reader = new FieldReader(bytes);
  while (reader.next()) {
    const { field, value } = reader;
    if (field === 1) message.type = value;
    else if (field === 4) message.term = value;
    else if (field === 5) message.logTerm = value;
    else if (field === 6) message.index = value;
    else if (field === 7) message.entries.push(readEntry(reader.bytes()));
    else if (field === 8) message.commit = value;
    else if (field === 10) message.isRejected = value !== 0;
  }
  if (message.type === MESSAGE.snapshot) {
    const metadata = bytesIn(bytesIn(bytes, 9), 2);
    message.index = numberIn(metadata, 2);
    message.logTerm = numberIn(metadata, 3);
  }
  return checked(message);
}

function readEntry(bytes: Buffer): WireEntry {
  const entry: WireEntry = { type: 0, term: 0, index: 0, data: NO_BYTES };
  const reader = new FieldReader(bytes);
  while (reader.next()) {
    const { field, value } = reader;
    if (field === 1) entry.type = value;
    else if (field === 2) entry.term = value;
    else if (field === 3) entry.index = value;
    else if (field === 4) entry.data = reader.bytes();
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
