/** The formats in which viewers get the stream: plain, `raftglass.v1`, and server-sent events. */
import {
  type BookmarkPacket,
  type StatePacket,
  type StreamPosition,
  positionText,
  writeBookmark,
  writeFramesHeader,
  writeGreeting,
  writeState,
} from "#viewer/core/relay/index.ts";
import type { FrameRing } from "./feed.ts";

export interface FrameBatch {
  readonly bytes: Buffer;
  /** The sequence number of the batch's last frame. */
  readonly until: number;
}

export interface StreamFormat {
  readonly name: "plain" | "raftglass.v1" | "sse";
  /** Several frames are sent together, a little later. */
  readonly isBatched: boolean;
  /** A batch that starts with frame `from`: one frame, or as many as fit. */
  batch(ring: FrameRing, epoch: string, from: number): FrameBatch;
  state(packet: Omit<StatePacket, "type">): Buffer;
  /** Encodes a bookmark, which tells a viewer its position. Undefined if the format has none. */
  bookmark(packet: Omit<BookmarkPacket, "type">): Buffer | undefined;
}

/** At most this many bytes are in a batch, except for one longer frame. */
export const BATCH_LIMIT = 65_536;

/** The exporter's own frames, byte for byte. */
export const PLAIN_FORMAT: StreamFormat = {
  name: "plain",
  isBatched: false,
  batch: (ring, _epoch, from) => ({ bytes: ring.frame(from).bytes, until: from }),
  state: (packet) => Buffer.from(writeGreeting(packet)),
  bookmark: () => undefined,
};

/** The number of the last frame in a batch that starts with `from`. */
function endOfBatch(ring: FrameRing, from: number): number {
  const most = ring.totalsAt(from - 1).bytes + BATCH_LIMIT;
  let until = from;
  while (until < ring.head && ring.frame(until + 1).totals.bytes <= most) until += 1;
  return until;
}

function entries<T>(from: number, until: number, each: (seq: number) => T): T[] {
  return Array.from({ length: until - from + 1 }, (_, index) => each(from + index));
}

export const PACKET_FORMAT: StreamFormat = {
  name: "raftglass.v1",
  isBatched: true,
  batch(ring, epoch, from) {
    const until = endOfBatch(ring, from);
    const lengths = entries(from, until, (seq) => ring.frame(seq).length);
    const header = Buffer.from(writeFramesHeader({ epoch, seq: from }, lengths));
    const parts = entries(from, until, (seq) => ring.frame(seq).bytes);
    return { bytes: Buffer.concat([header, ...parts]), until };
  },
  state: (packet) => Buffer.from(writeState(packet)),
  bookmark: (packet) => Buffer.from(writeBookmark(packet)),
};

/** Server-sent events, as `curl` prints them and an EventSource reads and resumes them. */
export const SSE_FORMAT: StreamFormat = {
  name: "sse",
  isBatched: true,
  batch(ring, epoch, from) {
    const until = endOfBatch(ring, from);
    const blocks = entries(from, until, (seq) =>
      block("frame", { epoch, seq }, ring.frame(seq).bytes.toString("utf8")),
    );
    return { bytes: Buffer.from(blocks.join("")), until };
  },
  state: ({ text, why, dropped, ...at }) =>
    Buffer.from(`: ${why}, ${dropped} events dropped\n${block("state", at, text)}`),
  bookmark: (at) => Buffer.from(`: bookmark ${positionText(at)}\n\n`),
};

function block(event: string, at: StreamPosition, text: string): string {
  // A newline ends a field in server-sent events, so each line needs its own `data:` field.
  const data = text.split(/\r\n|\r|\n/).map((line) => `data: ${line}\n`);
  return `event: ${event}\nid: ${positionText(at)}\n${data.join("")}\n`;
}
