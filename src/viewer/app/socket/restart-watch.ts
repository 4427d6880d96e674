/**
 * Watches an exporter that has ended its stream, until it has gone away and come back. One that
 * keeps listening would only send the same stream again.
 *
 * HTTP probes disturb no viewer. But some servers answer only WebSocket handshakes, so after a
 * probe without an answer a socket decides, which is closed as soon as it opens.
 */
import { isLoopbackUrl } from "./address.ts";
import { type BrowserEnvironment, PROBE_MS, type SocketHandlers } from "./environment.ts";
import { CONNECT_MS } from "./reconnection.ts";
import type { Route } from "./route.ts";
import type { Close } from "./connection.ts";

/** A pause is a share of the time since the last change, because most restarts come at once. */
interface Pause {
  readonly share: number;
  readonly minMs: number;
  readonly maxMs: number;
}

const PROBE_PAUSE: Pause = { share: 0.1, minMs: 200, maxMs: 2_000 };
const SOCKET_PAUSE: Pause = { share: 0.5, minMs: 500, maxMs: 15_000 };

const nothing = (): void => undefined;

export function watchForRestart(
  route: Route,
  environment: BrowserEnvironment,
  onBack: () => void,
): Close {
  let changedAt = environment.now();
  let nextSocketAt = changedAt;
  let hasLeft = false;

  /** A probe went unanswered, so the next answer means that the exporter is back. */
  let isMissed = false;
  let wasProbeSlow = false;
  let stop: Close = nothing;

  const pauseMs = ({ share, minMs, maxMs }: Pause): number =>
    Math.min(maxMs, Math.max(minMs, share * (environment.now() - changedAt)));

  const probe = (): void => {
    const begin = environment.now();
    stop = environment.probe(route.url, (hasAnswered) => {
      wasProbeSlow = environment.now() - begin > PROBE_MS / 2;
      // A probe says nothing if the page slept through it.
      if (environment.now() - begin > 2 * PROBE_MS) {
        probeLater();
      } else {
        onProbed(hasAnswered);
      }
    });
  };

  const probeLater = (): void => {
    stop = environment.timer(pauseMs(PROBE_PAUSE), probe);
  };

  const onProbed = (hasAnswered: boolean): void => {
    if (hasAnswered) return isMissed ? onBack() : probeLater();
    // It is this device that has gone away.
    if (!environment.isOnline() && !isLoopbackUrl(route.url)) return probeLater();
    isMissed = true;
    if (environment.isHidden() || environment.now() < nextSocketAt) {
      probeLater();
    } else {
      stop = trySocket(route, environment, onTried);
    }
  };

  const onTried = (hasOpened: boolean): void => {
    if (hasOpened && hasLeft) return onBack();
    if (!hasOpened && !hasLeft) changedAt = environment.now();
    hasLeft = !hasOpened;
    // A slow exporter was there all along. One that refused the probe may have just come back.
    isMissed = !hasOpened || !wasProbeSlow;
    nextSocketAt = environment.now() + pauseMs(SOCKET_PAUSE);
    probeLater();
  };

  probe();
  return () => stop();
}

/** Finds out whether the exporter accepts a WebSocket. */
function trySocket(
  { url, proxy, isProxied }: Route,
  environment: BrowserEnvironment,
  answer: (hasOpened: boolean) => void,
): Close {
  if (isProxied && proxy) return proxy.ask((access) => answer(access !== "none"));
  let closeSocket: Close = nothing;

  const stop = (): void => {
    cancelTimer();
    closeSocket();
  };

  const finish = (hasOpened: boolean): void => {
    stop();
    answer(hasOpened);
  };

  const cancelTimer = environment.timer(CONNECT_MS, () => finish(false));
  const handlers: SocketHandlers = {
    onOpen: () => finish(true),
    onClose: () => finish(false),
    onText: nothing,
    onRefusal: nothing,
  };
  try {
    closeSocket = environment.openSocket(url, handlers, {});
  } catch {
    // The browser now blocks the address, so the timer answers.
  }

  return stop;
}
