/**
 * Writes and reads a relay's first message to a viewer without the sub-protocol: a `state` like any
 * exporter's, with a leading field that offers the sub-protocol.
 */
import { isObject, parseJson } from "../../base/index.ts";
import { type StatePacket, RELAY_PROTOCOL, positionIn, type StreamPosition } from "./packet.ts";

/** Only a relay's frame begins with this. */
export const GREETING_START = '{"relay":';

export function writeGreeting(packet: Omit<StatePacket, "type" | "why">): string {
  const { epoch, seq, dropped, exporter, text } = packet;
  const missed = dropped > 0 && { dropped };
  const relay = { protocol: RELAY_PROTOCOL, epoch, seq, ...missed, exporter };
  return `${GREETING_START}${JSON.stringify(relay)},${text.slice(1)}`;
}

/** The greeting's position in the stream; undefined if it is no greeting that we know. */
export function positionOfGreeting(wire: string): StreamPosition | undefined {
  const json = parseJson(wire);
  const relay = isObject(json) ? json["relay"] : undefined;
  return isObject(relay) && relay["protocol"] === RELAY_PROTOCOL ? positionIn(relay) : undefined;
}
