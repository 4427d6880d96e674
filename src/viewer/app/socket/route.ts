/**
 * The page's side of an attempt to connect. Browsers hide why a handshake failed, so the page needs
 * a sign that a server is there before it drops the query: browsers delay the sockets of a page on
 * which many have failed. It may also go through the command that serves it.
 */
import {
  Attempt,
  type AttemptMemory,
  type AttemptOwner,
  type ExporterLink,
  FIRST_MESSAGE_TIMEOUT_MS,
  type SocketEvents,
} from "#viewer/core/relay/index.ts";
import {
  BROKEN,
  type BrowserEnvironment,
  type StreamProxy,
  type RelayMemory,
  type SocketClosed,
  type SocketHandlers,
} from "./environment.ts";
import type { Close } from "./connection.ts";

/** The ways to an exporter, and what earlier attempts have learnt about them. */
export interface Route extends AttemptMemory {
  readonly url: string;
  readonly asksPast: boolean;
  readonly proxy: StreamProxy | undefined;
  readonly relay: RelayMemory;
  /** The stream comes through the command. */
  isProxied: boolean;
}

export interface AttemptHandlers extends SocketHandlers {
  /** A handshake that hung was given up for another. */
  onNewHandshake(): void;
}

interface AttemptFacts {
  /** The number of consecutive attempts, including this one. */
  readonly attempt: number;
  /** The last attempt failed, although the server answers HTTP. */
  readonly isSecondTry?: true;
}

type Link = ExporterLink | undefined;

/** Some servers answer no HTTP, so these attempts drop the query without any sign of a server. */
const BLIND_TRIES = { first: 2, every: 4 };

/** Returns the function that closes the attempt. Throws if the browser blocks the URL. */
export function attemptRoute(
  route: Route,
  environment: BrowserEnvironment,
  handlers: AttemptHandlers,
  { attempt, isSecondTry }: AttemptFacts,
): Close {
  const { url, asksPast, proxy, relay } = route;
  let isOpen = false;
  let hasAskedCommand = false;
  const after = (milliseconds: number, fire: () => void): Close =>
    environment.delay.timeout(environment.timer.bind(environment), milliseconds, fire);
  const isThere = (wasAccepted: boolean): boolean => wasAccepted || isSecondTry === true;

  // The way that worked before fails only because the exporter is down.
  const isDown = (wasAccepted: boolean): boolean => route.acceptsQuery && !isThere(wasAccepted);
  const isBlindTry = attempt % BLIND_TRIES.every === BLIND_TRIES.first;

  const owner: AttemptOwner<Link, SocketClosed> = {
    open(way, socket) {
      // Once the connection counts as open, nothing else limits a handshake.
      const limit = isOpen
        ? after(FIRST_MESSAGE_TIMEOUT_MS, () => socket.onClose(BROKEN))
        : undefined;
      const own = socketHandlers(route, handlers, socket, limit);
      relay.asksPast = way === "query";

      const close =
        route.isProxied && proxy
          ? proxy.open(own, asksPast)
          : environment.openSocket(url, own, relay);

      return () => {
        limit?.();
        close();
      };
    },
    after,
    mayBeRefusal: (_, wasAccepted) => isThere(wasAccepted) || (isBlindTry && !isDown(wasAccepted)),
    checkHang: (drop) =>
      environment.probe(url, (hasAnswered) => {
        if (!hasAnswered) return;
        drop();
        handlers.onNewHandshake();
      }),
    findFallback(failed, wasAccepted, answer) {
      if (proxy === undefined || hasAskedCommand || isDown(wasAccepted)) {
        answer(false);
        return () => undefined;
      }
      hasAskedCommand = true;
      return proxy.ask((access) => {
        if (access !== "none") route.isProxied = access === "through";
        answer(access === "through" || (access === "direct" && failed === "query"));
      });
    },
    onOpen(link) {
      isOpen = true;
      handlers.onOpen(link);
    },
    onClose: (end, refusal) => handlers.onClose(refusal ? { ...refusal, wasAccepted: true } : end),
  };

  // The command drops a refused query by itself.
  const hasQuery = asksPast && !route.isProxied && (route.acceptsQuery || !isSecondTry);
  return new Attempt(hasQuery ? "query" : "plain", owner, route).close;
}

function socketHandlers(
  route: Route,
  handlers: SocketHandlers,
  socket: SocketEvents<Link, SocketClosed>,
  cancelLimit: Close | undefined,
): SocketHandlers {
  return {
    ...handlers,
    onOpen(link) {
      cancelLimit?.();
      // A relay's socket opens with its first packet.
      socket.onOpen(link, link !== undefined || (route.relay.isRelay === true && !route.isProxied));
    },
    onText(wire) {
      if (socket.onFrame(wire)) handlers.onText(wire);
    },
    onRefusal(...refused) {
      if (socket.onFrame()) handlers.onRefusal(...refused);
    },
    onClose: (details) => socket.onClose(details),
  };
}
