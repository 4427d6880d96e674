export {
  type StreamPosition,
  parsePosition,
  positionText,
  type BookmarkPacket,
  type ExporterLink,
  type FramesPacket,
  type RelayPacket,
  RELAY_PROTOCOL,
  type StatePacket,
  type StateReason,
  readPacket,
  writeBookmark,
  writeFramesHeader,
  writeState,
  type PacketReader,
  createPacketReader,
} from "./packet.ts";
export { RELAY_PARAMETER } from "./parameter.ts";
export { GREETING_START, writeGreeting } from "./greeting.ts";
export { PAST_PARAMETER, type Past, readPast, writePast } from "./past.ts";
