/**
 * The packets between a relay and a viewer that chose the sub-protocol. Each WebSocket text frame
 * is a line of JSON, the header, followed by the texts whose lengths it lists. Source:
 * docs/reference/relay.md.
 */
import { type Result, fail, isObject, ok, parseJson } from "../base/index.ts";

export const RELAY_PROTOCOL = "raftglass.v1";

/** Consecutive frames of the exporter; `seq` is the number of the first. */
export interface FramesPacket extends StreamPosition {
  readonly type: "frames";
  readonly texts: readonly string[];
}

/**
 * Why the relay sends a full state: the viewer is new; it resumed without a gap; it resumed and
 * what it missed is gone; it was too slow, and events were left out.
 */
export type StateReason = "joined" | "resumed" | "lost" | "slow";

/** The state of the relay's connection to its exporter. */
export interface ExporterLink {
  readonly connected: boolean;
  /** Milliseconds since its last frame; absent if none ever came. */
  readonly quietMs?: number;
  /** The usual interval between its frames, in milliseconds; absent until there were a few. */
  readonly usualPauseMs?: number;
  /**
   * The exporter has sent events. If it falls silent, that is a fault, and not just an idle
   * cluster.
   */
  readonly hasEvents?: true;
}

/** A `state` that replaces every frame up to `seq`. */
export interface StatePacket extends StreamPosition {
  readonly type: "state";
  readonly why: StateReason;
  /** Number of events that this viewer missed. */
  readonly dropped: number;
  readonly text: string;
  readonly exporter: ExporterLink;
}

/**
 * Confirms that every frame up to `seq` has been sent, so an idle viewer knows that it missed none.
 */
export interface BookmarkPacket extends StreamPosition {
  readonly type: "bookmark";
  readonly exporter: ExporterLink;
}

export type RelayPacket = FramesPacket | StatePacket | BookmarkPacket;

/** The most frames in one packet. */
const FRAMES_LIMIT = 65_536;
const HEADER_LIMIT = 1_048_576;

/**
 * Writes a frames packet's header. `lengths` are those of the texts that follow, in UTF-16 units.
 */
export function writeFramesHeader(first: StreamPosition, lengths: readonly number[]): string {
  const { epoch, seq } = first;
  return `${JSON.stringify({ type: "frames", epoch, seq, lengths })}\n`;
}

export function writeState(packet: Omit<StatePacket, "type">): string {
  const { epoch, seq, why, dropped, exporter, text } = packet;
  const header = { type: "state", epoch, seq, why, dropped, exporter, lengths: [text.length] };
  return `${JSON.stringify(header)}\n${text}`;
}

export function writeBookmark({ epoch, seq, exporter }: Omit<BookmarkPacket, "type">): string {
  return `${JSON.stringify({ type: "bookmark", epoch, seq, exporter })}\n`;
}

/** Decodes a WebSocket frame, or says in one sentence what is wrong with it. */
export function readPacket(wire: string): Result<RelayPacket, string> {
  const end = wire.indexOf("\n");
  if (end < 0 || end > HEADER_LIMIT) return fail("The relay's frame begins without a header.");
  const header = parseJson(wire.slice(0, end));
  if (!isObject(header)) return fail("The header of the relay's frame is no JSON object.");
  const position = positionIn(header);
  if (position === undefined) return fail("The relay's frame says no epoch and sequence number.");
  const texts = textsBehind(wire, end + 1, header["lengths"]);
  if (texts === undefined) return fail("The relay's frame is not as long as its header says.");
  return packetOf(header, position, texts);
}

type Header = Readonly<Record<string, unknown>>;

function packetOf(
  header: Header,
  position: StreamPosition,
  texts: readonly string[],
): Result<RelayPacket, string> {
  const { type, why, dropped } = header;
  const [text, second] = texts;
  if (type === "frames" && text !== undefined) return ok({ type, ...position, texts });

  const isBookmark = type === "bookmark" && text === undefined;
  const isState = type === "state" && isWhy(why) && text !== undefined && second === undefined;
  if (!isBookmark && !isState) return fail("The relay's frame is of no kind that this page knows.");

  const exporter = exporterLinkIn(header);
  if (exporter === undefined) return fail("The relay's frame says nothing of its exporter.");
  if (!isState) return ok({ type: "bookmark", ...position, exporter });

  const count = Number.isSafeInteger(dropped) ? Math.max(0, dropped as number) : 0;
  return ok({ type, ...position, why, dropped: count, text, exporter });
}

/** Reads the state of the relay's connection to its exporter, if the header has it. */
function exporterLinkIn({ exporter }: Header): ExporterLink | undefined {
  if (typeof exporter !== "object" || exporter === null) return undefined;
  const { connected, quietMs, usualPauseMs, hasEvents } = exporter as Header;
  if (typeof connected !== "boolean") return undefined;
  return {
    connected,
    ...(isSpan(quietMs) && { quietMs }),
    ...(isSpan(usualPauseMs) && { usualPauseMs }),
    ...(hasEvents === true && { hasEvents }),
  };
}

function isSpan(value: unknown): value is number {
  return typeof value === "number" && Number.isFinite(value) && value >= 0;
}

export function positionIn({ epoch, seq }: Header): StreamPosition | undefined {
  if (typeof epoch !== "string" || typeof seq !== "number") return undefined;
  return parsePosition(positionText({ epoch, seq }));
}

function textsBehind(wire: string, start: number, lengths: unknown): string[] | undefined {
  const counts: unknown = lengths ?? [];
  if (!Array.isArray(counts) || counts.length > FRAMES_LIMIT) return undefined;

  const texts: string[] = [];
  let at = start;
  for (const length of counts as readonly unknown[]) {
    if (typeof length !== "number" || !Number.isSafeInteger(length) || length < 0) return undefined;
    texts.push(wire.slice(at, at + length));
    at += length;
  }

  return at === wire.length ? texts : undefined;
}

function isWhy(why: unknown): why is StateReason {
  return why === "joined" || why === "resumed" || why === "lost" || why === "slow";
}

/**
 * A position in a relay's stream. `seq` numbers the last frame received, and is 0 before the first.
 */
export interface StreamPosition {
  /**
   * Names one run of `seq` numbers. A new epoch begins when the relay restarts or loses its
   * exporter.
   */
  readonly epoch: string;
  readonly seq: number;
}

/** Formats a position for the URL parameter `since`. */
export function positionText({ epoch, seq }: StreamPosition): string {
  return `${epoch}:${seq}`;
}

const POSITION = /^([a-z0-9.]{1,40}):(0|[1-9][0-9]{0,14})$/;

export function parsePosition(text: string): StreamPosition | undefined {
  const [, epoch, seq] = POSITION.exec(text) ?? [];
  return epoch === undefined ? undefined : { epoch, seq: Number(seq) };
}

/** Reads a relay's packets and checks that each one continues the last. */
interface PacketReader {
  /** Everything up to here was received; undefined before the first packet. */
  readonly position: StreamPosition | undefined;
  /**
   * Decodes the next packet. It fails if packets are missing, and the viewer must then reconnect
   * from `position`.
   */
  read(wire: string): Result<RelayPacket, string>;
}

/** Creates a reader for one connection. `since` is the position from which the viewer resumes. */
export function createPacketReader(since?: StreamPosition): PacketReader {
  let position = since;
  let isFirst = true;

  return {
    get position() {
      return position;
    },
    read(wire) {
      const read = readPacket(wire);
      if (!read.ok) return read;

      const packet = read.value;
      // Accept a first bookmark of another epoch: a relay that knows no cluster yet sends one to a
      // returning viewer.
      const begins = isFirst && packet.type === "bookmark" && packet.epoch !== position?.epoch;
      if (!begins && !continues(position, packet)) {
        const here = position === undefined ? "the beginning" : positionText(position);
        return fail(`After ${here} the relay goes on at ${positionText(packet)}.`);
      }

      isFirst = false;
      const frames = packet.type === "frames" ? packet.texts.length - 1 : 0;
      position = { epoch: packet.epoch, seq: packet.seq + frames };
      return ok(packet);
    },
  };
}

function continues(at: StreamPosition | undefined, packet: RelayPacket): boolean {
  const { epoch, seq } = packet;
  switch (packet.type) {
    case "frames":
      return at?.epoch === epoch && seq === at.seq + 1;
    case "bookmark":
      return at?.epoch === epoch && at.seq === seq;
    case "state":
      break;
  }

  const { why } = packet;
  if (why === "joined") return at === undefined || (at.epoch === epoch && at.seq === seq);
  if (why === "lost") return true;

  // Positions never go back.
  return at?.epoch === epoch && (why === "resumed" ? at.seq === seq : at.seq <= seq);
}
