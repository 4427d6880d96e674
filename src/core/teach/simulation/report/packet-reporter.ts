/** Reports the messages of the cluster as events, and which of them were lost. */
import type { DeliveryOutcome, EventMessage } from "../../../stream/protocol/index.ts";
import type { LogEntry, NodeId, RaftMessage } from "../../raft/index.ts";
import type { LossReason, NetworkPacket } from "../world/network.ts";
import { type Microseconds, inMilliseconds } from "../world/time.ts";

type EmitEvent = (event: EventMessage, at: Microseconds) => void;

export class PacketReporter {
  /** The last packet sent, held back until it is known whether it was lost at once. */
  private lastSent: NetworkPacket | undefined;
  private readonly plain: boolean;
  private readonly uuidOf: (node: NodeId) => string;
  private readonly emit: EmitEvent;

  constructor(plain: boolean, uuidOf: (node: NodeId) => string, emit: EmitEvent) {
    this.plain = plain;
    this.uuidOf = uuidOf;
    this.emit = emit;
  }

  onSent(packet: NetworkPacket): void {
    this.release();
    this.lastSent = packet;
  }

  onLost(packet: NetworkPacket, reason: LossReason, at: Microseconds): void {
    const isAtOnce = this.lastSent?.id === packet.id;
    if (isAtOnce) this.lastSent = undefined;
    else this.release();
    // A plain exporter reports that a message was sent, and nothing after that.
    if (isAtOnce || !this.plain) this.report(packet, at, outcomeOf(reason));
  }

  /** The last packet was not lost at once, so it can be reported. */
  release(): void {
    const packet = this.lastSent;
    this.lastSent = undefined;
    if (packet !== undefined) this.report(packet, packet.sentAt);
  }

  private report(packet: NetworkPacket, at: Microseconds, outcome?: DeliveryOutcome): void {
    const { id, message, sentAt, arrivesAt } = packet;
    const event: EventMessage = {
      type: "event",
      source: this.uuidOf(message.from),
      target: this.uuidOf(message.to),
      details: message.type,
    };
    if (this.plain) return this.emit(event, at);
    const latencyMs = inMilliseconds(arrivesAt - sentAt);
    const known = { ...event, id: `${id}`, latencyMs, payload: payloadOf(message) };
    return this.emit(outcome === undefined ? known : { ...known, outcome }, at);
  }
}

/** Hosts that are not running refuse messages. All others are lost on the way. */
function outcomeOf(reason: LossReason): DeliveryOutcome {
  return reason === "stopped" || reason === "nobody" ? "refused" : "dropped";
}

/** The fields of a Raft message, as an exporter publishes them for inspection. */
function payloadOf(message: RaftMessage): Readonly<Record<string, unknown>> {
  const { type: _type, from: _from, to: _to, ...fields } = message;
  if ("entries" in fields) return { ...fields, entries: fields.entries.map(entryPayload) };
  if ("snapshot" in fields) {
    // The state machine's data can be long, and the node's details already show it.
    const { data: _data, ...snapshot } = fields.snapshot;
    return { ...fields, snapshot };
  }
  return fields;
}

function entryPayload({ index, term, data }: LogEntry): Readonly<Record<string, unknown>> {
  if (data.type === "normal") return { index, term, value: data.value };
  if (data.type === "no-op") return { index, term, value: "" };
  return { index, term, change: data.change };
}
