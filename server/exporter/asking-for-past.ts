/** Asks an exporter for its last elections, by a query that the Export API doesn't know. */
import { withPast } from "../../src/core/stream/relay/index.ts";
import type { ProcessClock } from "../shared/clock.ts";
import { type ConnectExporter, frameHandlers, mayBeRefusal } from "./exporter-client.ts";

/** An exporter sends its state at once. One that stays silent for this long may ignore our URL. */
export const QUERY_PATIENCE_MS = 1_500;

/**
 * Connects with the query, and without it if that brings no frame. The handlers see one connection.
 * A silent exporter may only be slow, so both sockets stay open until one of them has a frame.
 */
export function askingForPast(connect: ConnectExporter, clock: ProcessClock): ConnectExporter {
  // The silence of an exporter that has answered the query before means that it hangs.
  let acceptsQuery = false;
  return (url, handlers) => {
    const sockets = new Map<string, () => void>();
    let isOpen = false;
    let hasFrame = false;
    let hasDroppedQuery = false;
    const closeAllBut = (kept?: string): void => {
      cancelTimer();
      for (const [address, disconnect] of sockets) {
        if (address === kept) continue;
        sockets.delete(address);
        disconnect();
      }
    };
    const dropQuery = (): void => {
      hasDroppedQuery = true;
      open(url);
    };
    const open = (address: string): void => {
      const disconnect = connect(address, {
        ...frameHandlers(handlers, () => {
          if (hasFrame) return;
          hasFrame = true;
          acceptsQuery = address !== url;
          closeAllBut(address);
        }),
        onOpen(lines) {
          if (!isOpen) handlers.onOpen(lines);
          isOpen = true;
        },
        onClose(end) {
          cancelTimer();
          sockets.delete(address);
          if (!hasFrame && !hasDroppedQuery && mayBeRefusal(end)) dropQuery();
          else if (sockets.size === 0) handlers.onClose(end);
        },
      });
      sockets.set(address, disconnect);
    };
    const cancelTimer = clock.after(QUERY_PATIENCE_MS, () => {
      if (!acceptsQuery) dropQuery();
    });
    open(withPast(url));
    return () => closeAllBut();
  };
}
