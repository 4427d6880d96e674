/** A client of a relay over a network in memory, which reads when the schedule says so. */
import type { StreamPosition } from "#viewer/core/relay/index.ts";
import type { RelayHub } from "#server/relay/relay-hub.ts";
import {
  PACKET_FORMAT,
  SSE_FORMAT,
  PLAIN_FORMAT,
  type StreamFormat,
} from "#server/relay/stream-format.ts";
import { type ClientLog, type ClientFormat, entriesOf, positionOf } from "./client-log.ts";

const FORMATS: Readonly<Record<ClientFormat, StreamFormat>> = {
  plain: PLAIN_FORMAT,
  "raftglass.v1": PACKET_FORMAT,
  sse: SSE_FORMAT,
};

/** Bytes in the buffers of both operating systems, which the sender can't see. */
const KERNEL_BYTES = 512;

export class SimulatedClient {
  readonly log: ClientLog;
  readonly #drainBytes: number;
  /** Sent by the relay and not yet read. */
  #inFlight: Buffer[] = [];
  #bytes = 0;
  #needsDrain = false;
  #drained = (): void => {};
  /** Leaves the relay; undefined without a connection. */
  #leave: (() => void) | undefined;
  /** The relay has closed the connection. The client can still read what is in flight. */
  #isClosing = false;

  constructor(name: string, format: ClientFormat, drainBytes: number) {
    this.log = { name, format, entries: [] };
    this.#drainBytes = drainBytes;
  }

  get isConnected(): boolean {
    return this.#leave !== undefined;
  }

  connect(hub: RelayHub): void {
    const { format, entries } = this.log;
    const since = format === "plain" ? undefined : positionOf(this.log);
    entries.push({ type: "connected", ...(since && { since }) });
    this.#leave = () => {};
    const leave = hub.join(this.#viewer(), FORMATS[format], since);
    // The relay may have disconnected it during `join`.
    if (this.#leave !== undefined) this.#leave = leave;
  }

  /** Reads what the relay sent in `count` calls. */
  read(count = Infinity): void {
    for (let taken = 0; taken < count && this.#inFlight.length > 0; taken += 1) {
      const bytes = this.#inFlight.shift() ?? Buffer.alloc(0);
      this.#bytes -= bytes.length;
      this.log.entries.push(...entriesOf(this.log.format, bytes.toString("utf8")));
      if (this.#needsDrain && this.#waiting() === 0) {
        this.#needsDrain = false;
        this.#drained();
      }
    }

    if (this.#isClosing && this.#inFlight.length === 0) this.cut();
  }

  /** Breaks the connection. What was in flight is lost. */
  cut(): void {
    const leave = this.#leave;
    this.#leave = undefined;
    this.#isClosing = false;
    this.#inFlight = [];
    this.#bytes = 0;
    this.#needsDrain = false;
    this.#drained = () => {};
    leave?.();
  }

  get position(): StreamPosition | undefined {
    return positionOf(this.log);
  }

  #waiting(): number {
    return Math.max(0, this.#bytes - KERNEL_BYTES);
  }

  #viewer(): Parameters<RelayHub["join"]>[0] {
    const waiting = (): number => this.#waiting();
    return {
      get bufferedAmount() {
        return waiting();
      },
      send: (bytes) => {
        if (this.#isClosing) throw new Error("The relay sent after it had closed the connection.");
        this.#inFlight.push(bytes);
        this.#bytes += bytes.length;
        if (waiting() >= this.#drainBytes) this.#needsDrain = true;
      },
      close: () => {
        this.#isClosing = true;
      },
      onDrain: (call) => {
        this.#drained = call;
      },
    };
  }
}
