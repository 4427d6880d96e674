/**
 * Removes oversized WebSocket messages from a client's connection before the package `ws` sees
 * them, because `ws` would close the connection.
 */
import type { Duplex } from "node:stream";

export interface FrameLimit {
  /**
   * Call this for each message that `ws` emits, in order. Returns the length of a message that was
   * cut, of which only a part was emitted; undefined for a whole one.
   */
  nextCutLength(): number | undefined;
}

const FIN = 0x80;
const CONTROL_FRAMES = 0x08;
const MASK = 0x80;
const LENGTH = 0x7f;

/**
 * Limits messages to `limit` bytes. Call this right after the handshake, before `stream` is read.
 */
export function limitMessages(stream: Duplex, limit: number): FrameLimit {
  const cut = new Map<number, number>();
  let received = 0;
  let emitted = 0;

  const filter = createFrameFilter(limit, (length) => {
    if (length > limit) cut.set(received, length);
    received += 1;
  });

  const push = stream.push.bind(stream);
  const unshift = stream.unshift.bind(stream);
  stream.push = (chunk: Buffer | null) => push(chunk === null ? chunk : filter(chunk));

  // `ws` uses `unshift` for bytes that arrived with the handshake, so filter those too.
  stream.unshift = (chunk: Buffer) => unshift(filter(chunk));
  return {
    nextCutLength() {
      const length = cut.get(emitted);
      cut.delete(emitted);
      emitted += 1;
      return length;
    },
  };
}

interface FrameHeader {
  /** The first byte: whether the message ends here, and its type. */
  readonly first: number;
  readonly headerLength: number;
  readonly payloadLength: number;
}

/** Undefined if the header goes on in the next chunk. */
function readHeader(bytes: Buffer, at: number): FrameHeader | undefined {
  const first = bytes[at];
  const second = bytes[at + 1];
  if (first === undefined || second === undefined) return undefined;

  const short = second & LENGTH;
  const lengthBytes = short === 126 ? 2 : short === 127 ? 8 : 0;

  // A masked frame has four more header bytes. Servers must not send one, and `ws` will reject it.
  const headerLength = 2 + lengthBytes + ((second & MASK) === 0 ? 0 : 4);
  if (at + headerLength > bytes.length) return undefined;
  if (lengthBytes === 0) return { first, headerLength, payloadLength: short };

  const payloadLength =
    lengthBytes === 2 ? bytes.readUInt16BE(at + 2) : Number(bytes.readBigUInt64BE(at + 2));
  return { first, headerLength, payloadLength };
}

/**
 * Returns a function that passes frames on. From where a message exceeds `limit`, its frames are
 * passed on without their payload. `onMessage` gets the length of each whole message.
 */
function createFrameFilter(
  limit: number,
  onMessage: (length: number) => void,
): (chunk: Buffer) => Buffer {
  /** The beginning of a header that goes on in the next chunk. */
  let rest = NO_BYTES;
  /** How much of the current payload is still to come, and whether it is passed on. */
  let left = 0;
  let isPassed = true;
  let messageLength = 0;

  return (chunk) => {
    const bytes = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    rest = NO_BYTES;
    const passed: Buffer[] = [];

    /** The start of the bytes that are passed on unchanged. */
    let from = 0;
    let at = 0;
    while (at < bytes.length) {
      if (left > 0) {
        const length = Math.min(left, bytes.length - at);
        at += length;
        left -= length;
        if (!isPassed) from = at;
        continue;
      }

      const header = readHeader(bytes, at);
      if (header === undefined) {
        passed.push(bytes.subarray(from, at));
        rest = Buffer.from(bytes.subarray(at));
        return join(passed);
      }

      const { first, headerLength, payloadLength } = header;
      left = payloadLength;
      isPassed = true;

      if ((first & CONTROL_FRAMES) === 0) {
        messageLength += payloadLength;
        isPassed = messageLength <= limit;
        if (!isPassed) passed.push(bytes.subarray(from, at), Buffer.of(first, 0));
        if ((first & FIN) !== 0) {
          onMessage(messageLength);
          messageLength = 0;
        }
      }

      at += headerLength;
      if (!isPassed) from = at;
    }

    passed.push(bytes.subarray(from));
    return join(passed);
  };
}

const NO_BYTES = Buffer.alloc(0);

/** Concatenates the parts. A single part, the usual case, is returned without copying. */
function join(parts: readonly Buffer[]): Buffer {
  const [only] = parts;
  return parts.length === 1 && only !== undefined ? only : Buffer.concat(parts);
}
