/** A connection to a relay in its own sub-protocol, which resumes where the last one ended. */
import { type OwnDelay, countOf, displayText } from "#viewer/core/base/index.ts";
import { EXCERPT_LENGTH, type DecodeError } from "#viewer/core/protocol/index.ts";
import {
  type ExporterLink,
  type FramesPacket,
  type RelayPacket,
  RELAY_PROTOCOL,
  type StatePacket,
  createPacketReader,
  positionText,
  readPast,
} from "#viewer/core/relay/index.ts";
import { BROKEN, type RelayMemory, type SocketClosed, type SocketHandlers } from "./environment.ts";
import type { Close } from "./connection.ts";

interface RelayedSocketDeps {
  open(url: string, handlers: SocketHandlers, protocols: string[]): Close;
  readonly delay?: OwnDelay;
  now(): number;
  timer(milliseconds: number, fire: () => void): Close;
}

/**
 * A connection counts as dead after this long without a packet. The relay sends at least a bookmark
 * every 5 s.
 */
export const SILENCE_LIMIT_MS = 12_000;
/**
 * The time limit for the handshake. It is shorter than `CONNECT_MS`, so that a failed handshake is
 * counted here first.
 */
export const HANDSHAKE_MS = 8_000;

export class RelayedSocket {
  readonly #sockets: RelayedSocketDeps;
  readonly #handlers: SocketHandlers;
  readonly #memory: RelayMemory;
  readonly #reader: ReturnType<typeof createPacketReader>;
  readonly #drop: Close;
  #isOpen = false;
  #hasPacket = false;
  #past: string | undefined;
  #isOver = false;
  #lastPacketAt = 0;
  #hasExporter = true;
  #cancelTimer: Close = () => {};

  constructor(
    sockets: RelayedSocketDeps,
    url: string,
    handlers: SocketHandlers,
    memory: RelayMemory,
  ) {
    this.#sockets = sockets;
    this.#handlers = handlers;
    this.#memory = memory;
    this.#reader = createPacketReader(memory.position);

    this.#drop = sockets.open(
      addressOf(url, memory),
      {
        onOpen: () => this.#opened(),
        onText: (wire) => this.#packet(wire),
        onRefusal: (refusal, bytes) => handlers.onRefusal(refusal, bytes),
        onClose: (details) => this.#closed(details),
      },
      [RELAY_PROTOCOL],
    );

    // The source already considers the connection open, so the handshake needs its own timeout.
    this.#cancelTimer = sockets.timer(HANDSHAKE_MS, () => this.#breakOff());
  }

  readonly close: Close = () => {
    this.#isOver = true;
    this.#cancelTimer();
    this.#drop();
  };

  #opened(): void {
    this.#isOpen = true;
    this.#memory.failures = 0;
    this.#lastPacketAt = this.#sockets.now();
    this.#cancelTimer();
    this.#watch(SILENCE_LIMIT_MS);
  }

  /** Disconnects after `SILENCE_LIMIT_MS` without a packet. */
  #watch(milliseconds: number): void {
    this.#cancelTimer = this.#sockets.timer(milliseconds, () => {
      const silence = this.#sockets.now() - this.#lastPacketAt;
      const left = SILENCE_LIMIT_MS - silence + (this.#sockets.delay?.lostWithin(silence) ?? 0);
      if (left > 0) {
        this.#watch(left);
      } else {
        this.#breakOff();
      }
    });
  }

  #breakOff(): void {
    this.close();
    this.#closed(BROKEN);
  }

  #closed(details: SocketClosed): void {
    this.#cancelTimer();
    if (!this.#isOpen) {
      // The handshake failed, so the next attempt treats the address as a plain exporter.
      this.#memory.isRelay = false;
      this.#memory.failures = (this.#memory.failures ?? 0) + 1;
    }
    this.#handlers.onClose(details);
  }

  #packet(wire: string): void {
    this.#lastPacketAt = this.#sockets.now();
    if (!this.#hasPacket && readPast(wire) !== undefined) {
      this.#past = wire;
      return;
    }

    const read = this.#reader.read(wire);
    if (!this.#hasPacket) {
      // Only the first packet, which a relay sends at once, says whether it has an exporter.
      this.#hasPacket = true;
      this.#handlers.onOpen(read.ok ? linkIn(read.value) : undefined);
      if (this.#past !== undefined && !this.#isOver) this.#handlers.onText(this.#past);
      this.#past = undefined;
      if (this.#isOver) return;
    }

    if (!read.ok) {
      this.#memory.position = undefined;
      this.#refuse("wrong-shape", read.error, wire);
      if (!this.#isOver) this.#breakOff();
      return;
    }

    // Advance the position only after delivery, so that undelivered frames are requested again.
    if (this.#deliver(read.value, wire)) this.#memory.position = this.#reader.position;
  }

  /**
   * Passes a packet's frames to the handlers. Returns false if one of them closed the connection.
   */
  #deliver(packet: RelayPacket, wire: string): boolean {
    const link = linkIn(packet);
    if (link.connected !== this.#hasExporter) this.#reportLink(link);
    if (packet.type === "bookmark") return true;

    if (packet.type === "state") this.#reportLeftOut(packet, wire);
    for (const text of textsIn(packet)) {
      if (this.#isOver) return false;
      this.#handlers.onText(text);
    }

    // Report the link again: the relay generates this state, so it doesn't show that the exporter
    // is alive.
    if (packet.type === "state" && !this.#isOver) this.#reportLink(link);
    return true;
  }

  #reportLink(link: ExporterLink): void {
    this.#hasExporter = link.connected;
    this.#handlers.onExporterLink?.(link);
  }

  #reportLeftOut({ why, dropped }: StatePacket, wire: string): void {
    if (why !== "slow") return;
    const events = countOf(dropped, "event");
    const sentence = `The relay left out ${events}: this page was too slow, or a frame too long.`;
    this.#refuse("left-out", sentence, wire);
  }

  #refuse(reason: DecodeError["reason"], sentence: string, wire: string): void {
    this.#handlers.onRefusal(
      { reason, sentence, excerpt: displayText(wire, EXCERPT_LENGTH) },
      wire.length,
    );
  }
}

function linkIn(packet: RelayPacket): ExporterLink {
  // Only a connected exporter sends frames.
  return packet.type === "frames" ? { connected: true } : packet.exporter;
}

function textsIn(packet: FramesPacket | StatePacket): readonly string[] {
  if (packet.type === "frames") return packet.texts;
  // Until a relay's exporter has sent its first frame, the relay's state calls all roles `unknown`.
  // Skip that state after a reconnect, to keep the last known roles.
  return packet.seq === 0 && packet.why !== "joined" ? [] : [packet.text];
}

function addressOf(url: string, { position }: RelayMemory): string {
  if (position === undefined) return url;
  const address = new URL(url);
  address.searchParams.set("since", positionText(position));
  return address.href;
}
