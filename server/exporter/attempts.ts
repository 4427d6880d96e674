/** The commands' side of an attempt to connect. Unlike a browser, they see why a handshake failed. */
import {
  Attempt,
  type AttemptMemory,
  type AttemptOwner,
  withPast,
} from "#viewer/core/relay/index.ts";
import type { ProcessClock } from "../shared/clock.ts";
import { type ConnectExporter, type ConnectionEnd, mayBeRefusal } from "./exporter-client.ts";

/** An exporter that stays silent for this long may ignore our URL, and a command must answer soon. */
export const QUERY_TIMEOUT_MS = 1_500;

/** Returns a function that makes one attempt at each call. All are for the same exporter. */
export function attemptsWith(
  connect: ConnectExporter,
  clock: ProcessClock,
  asksPast: boolean,
): ConnectExporter {
  const memory: AttemptMemory = { acceptsQuery: false, wasClosedAtOnce: false };
  return (url, handlers) => {
    const owner: AttemptOwner<boolean, ConnectionEnd> = {
      open: (way, socket) =>
        connect(way === "query" ? withPast(url) : url, {
          onOpen: (lines) => socket.onOpen(lines),
          onText(text) {
            if (socket.onFrame(text)) handlers.onText(text);
          },
          onBinary(bytes) {
            if (socket.onFrame()) handlers.onBinary(bytes);
          },
          onTooLong(limit) {
            if (socket.onFrame()) handlers.onTooLong(limit);
          },
          onClose: (end) => socket.onClose(end),
        }),
      after: (milliseconds, callback) => clock.after(milliseconds, callback),
      secondSocketMs: QUERY_TIMEOUT_MS,
      mayBeRefusal,
      onOpen: (lines) => handlers.onOpen(lines),
      onClose: (end) => handlers.onClose(end),
    };

    return new Attempt(asksPast ? "query" : "plain", owner, memory).close;
  };
}
