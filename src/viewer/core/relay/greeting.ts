/**
 * Writes a relay's first message to a viewer that has not asked for the relay's WebSocket
 * sub-protocol. It is an ordinary `state`, with an extra first field that offers the sub-protocol.
 */
import { type StatePacket, RELAY_PROTOCOL } from "./packet.ts";

/** The first characters of a greeting, by which a viewer recognises a relay. */
export const GREETING_START = '{"relay":';

export function writeGreeting(packet: Omit<StatePacket, "type" | "why">): string {
  const { epoch, seq, dropped, exporter, text } = packet;
  const missed = dropped > 0 && { dropped };
  const relay = { protocol: RELAY_PROTOCOL, epoch, seq, ...missed, exporter };
  return `${GREETING_START}${JSON.stringify(relay)},${text.slice(1)}`;
}
