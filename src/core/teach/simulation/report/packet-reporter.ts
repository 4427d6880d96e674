/** Reports the messages of the cluster as events, and which of them were lost. */

import type { EventMessage, DeliveryOutcome } from "../../../stream/protocol/index.ts";
import type { NodeId } from "../../raft/index.ts";
import type { LossReason, NetworkPacket } from "../world/network.ts";
import { type Microseconds, inMilliseconds } from "../world/time.ts";
import { payloadOf } from "./payload.ts";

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
