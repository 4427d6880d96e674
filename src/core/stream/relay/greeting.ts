/**
 * Writes a relay's first message to a viewer without the sub-protocol: a `state` like any
 * exporter's, with a leading field that offers the sub-protocol.
 */
import { type StatePacket, RELAY_PROTOCOL } from "./packet.ts";

/** Only a relay's frame begins with this. */
export const GREETING_START = '{"relay":';

export function writeGreeting(packet: Omit<StatePacket, "type" | "why">): string {
  const { epoch, seq, dropped, exporter, text } = packet;
  const missed = dropped > 0 && { dropped };
  const relay = { protocol: RELAY_PROTOCOL, epoch, seq, ...missed, exporter };
  return `${GREETING_START}${JSON.stringify(relay)},${text.slice(1)}`;
}
