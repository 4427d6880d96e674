/** Opens the browser's WebSocket, and hands on the text of each frame. */
import { binaryFrameText } from "#viewer/core/protocol/index.ts";
import { withPast } from "#viewer/core/relay/index.ts";
import { clock, delay, now, timer } from "./browser-clock.ts";
import type { Close } from "./connection.ts";
import {
  BROKEN,
  type RelayMemory,
  type SocketHandlers,
  type TimeSpan,
  binaryFrameError,
} from "./environment.ts";
import { RelayedSocket } from "./relayed-socket.ts";
import { SocketLoad, TURN_END } from "./socket-load.ts";

/** How a page adds its tokens to a socket, and learns what came of them. */
export interface SocketAccess {
  withTokens(url: string): string;
  onRelayOpened(url: string): void;
  onFailed(url: string): void;
}

/** The start of a relay's first frame, which no exporter sends. */
const RELAY_GREETING = '{"relay":';
/** After this many failed handshakes, a proxy is assumed to block the relay's sub-protocol. */
const RELAY_FAILURES_LIMIT = 2;

/** Opens a socket. If a relay answers, switches to the relay's sub-protocol. */
export function openSocket(
  address: string,
  handlers: SocketHandlers,
  memory: RelayMemory,
  access?: SocketAccess,
): Close {
  // A relay resends what was missed since a position, so then no past is needed.
  const needsPast = memory.asksPast === true && memory.position === undefined;
  const url = needsPast ? withPast(address) : address;
  const open = (to: string, own: SocketHandlers, protocols?: string[]): Close =>
    openWebSocket(to, own, access, protocols);
  let end: Close = () => {};

  const openRelayed = (): void => {
    const deps = { open, now, delay, timer: delay.timeout.bind(delay, timer) };
    end = new RelayedSocket(deps, url, handlers, memory).close;
  };

  if (memory.isRelay === true) {
    openRelayed();
  } else {
    end = open(url, {
      ...handlers,
      onText(wire) {
        const switchesToRelay =
          wire.startsWith(RELAY_GREETING) && (memory.failures ?? 0) < RELAY_FAILURES_LIMIT;
        if (!switchesToRelay) {
          handlers.onText(wire);
          return;
        }

        memory.isRelay = true;
        end();
        openRelayed();
      },
    });
  }

  return () => end();
}

/** The load of each open socket. */
const loads = new Set<SocketLoad>();

export function findOverload(): TimeSpan | undefined {
  return [...loads].flatMap((load) => load.overload ?? []).toSorted((a, b) => a.from - b.from)[0];
}

/** Unlike a timer, a message is neither held back for 4 ms nor throttled in a hidden tab. */
function afterTurn(callback: () => void): void {
  const { port1, port2 } = new MessageChannel();
  port1.addEventListener("message", () => {
    port1.close();
    callback();
  });
  port1.start();
  port2.postMessage(TURN_END);
}

/** Opens a WebSocket, and returns the function that closes it. Throws if the URL is blocked. */
export function openWebSocket(
  url: string,
  handlers: SocketHandlers,
  access?: SocketAccess,
  protocols: string[] = [],
): Close {
  const socket = new WebSocket(access?.withTokens(url) ?? url, protocols);
  socket.binaryType = "arraybuffer";
  const listening = new AbortController();
  const { signal } = listening;
  const load = new SocketLoad(now, afterTurn);
  let isOpen = false;

  loads.add(load);
  signal.addEventListener("abort", () => loads.delete(load));

  // Called tens of thousands of times a second: do nothing else here.
  const onText = (text: string): void => {
    clock.noteFrame(text);
    load.noteFrame(text.length);
    handlers.onText(text);
  };

  const onMessage = ({ data }: MessageEvent<unknown>): void => {
    if (typeof data === "string") {
      onText(data);
    } else if (data instanceof ArrayBuffer) {
      const text = binaryFrameText(new Uint8Array(data));
      if (text === undefined) {
        handlers.onRefusal(binaryFrameError(data), data.byteLength, data);
      } else {
        onText(text);
      }
    }
  };

  const onOpen = (): void => {
    isOpen = true;
    // Only a relay agrees on a sub-protocol.
    if (socket.protocol !== "") access?.onRelayOpened(url);
    handlers.onOpen();
  };

  // When WebKit blocks an address, no `close` follows the `error`.
  const onError = (): void => {
    if (isOpen) return;
    listening.abort();
    access?.onFailed(url);
    handlers.onClose(BROKEN);
  };

  const onClose = ({ code, wasClean, reason }: CloseEvent): void =>
    handlers.onClose({ code, isClean: wasClean, closeText: reason });

  socket.addEventListener("message", onMessage, { signal });
  socket.addEventListener("open", onOpen, { signal });
  socket.addEventListener("error", onError, { signal });
  socket.addEventListener("close", onClose, { signal });

  return () => {
    listening.abort();
    // This also aborts an attempt that is still connecting.
    socket.close();
  };
}
