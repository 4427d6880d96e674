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
  writeBookmark,
  writeFramesHeader,
  writeState,
  createPacketReader,
} from "./packet.ts";
export { RELAY_PARAMETER } from "./parameter.ts";
export { writeGreeting } from "./greeting.ts";
export {
  ELECTIONS_ONLY,
  PAST_PARAMETER,
  withPast,
  type Past,
  isAbridged,
  readPast,
  writePast,
} from "./past.ts";
export { type PageAccess, closeAdvice, hasBlockedPort, shellAddress } from "./reaching.ts";
export {
  Attempt,
  type AttemptMemory,
  type AttemptOwner,
  FIRST_MESSAGE_TIMEOUT_MS,
  failuresAfter,
  holdsState,
  type SocketEvents,
} from "./attempt.ts";
