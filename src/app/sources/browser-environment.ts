/** The real browser, behind the interface that tests replace with a fake. */
import { DELAY_TICK_MS, OwnDelay, splitAddresses } from "../../core/base/index.ts";
import { binaryFrameText } from "../../core/stream/protocol/index.ts";
import { type PageAccess, withPast } from "../../core/stream/relay/index.ts";
import { validExporters } from "./address.ts";
import type { PageLocation, AddressSpace } from "./address-space.ts";
import {
  BROKEN,
  type BrowserEnvironment,
  type EnvironmentChange,
  type LocalNetworkPermission,
  PROBE_MS,
  type StreamProxy,
  type RelayMemory,
  type SocketHandlers,
  type TimeSpan,
  binaryFrameError,
} from "./environment.ts";
import { noteAdmitted, withKeptToken } from "./exporter-tokens.ts";
import {
  addPeers,
  fetchFromServer,
  hasNewToken,
  onSocketFailed,
  serverFacts,
  takesServerToken,
  withServerToken,
} from "./own-server.ts";
import type { Close } from "./source.ts";
import { RelayedSocket } from "./relayed-socket.ts";
import { SleepClock } from "./sleep-clock.ts";
import { SocketLoad } from "./socket-load.ts";

/** Creates the real environment. `mayPause` says whether a hidden page may stop reconnecting. */
export function createBrowserEnvironment(mayPause = (): boolean => true): BrowserEnvironment {
  const page: PageLocation = { protocol: location.protocol, hostname: location.hostname };
  return {
    page,
    now,
    sleeps,
    unixTime: () => Date.now(),
    random: () => Math.random(),
    timer,
    delay,
    measureDelay,
    findOverload,
    openSocket,
    findProxy,
    addPeers,
    lacksToken: (url, isProxied) => hasNewToken() && (isProxied || takesServerToken(url)),
    isOnline: () => navigator.onLine,
    isHidden: () => document.visibilityState === "hidden" && mayPause(),
    on,
    probe,
    localNetworkPermission,
  };
}

const clock = new SleepClock(
  () => performance.now(),
  () => Date.now(),
);
const { now, sleeps } = clock;
const delay = new OwnDelay(now);

/** A hidden page's timers may fire only once a minute. This is half a minute more. */
const HIDDEN_STALL_MS = 90_000;

/** Measures how late the page's timers fire, which shows for how long the page was stalled. */
function measureDelay(): Close {
  let firedAt = now();
  const id = setInterval(() => {
    if (document.visibilityState === "visible") delay.tick();

    // A locked screen hides the page, and on Windows its clock then runs on through a sleep.
    const from = firedAt;
    firedAt = now();
    if (firedAt - from >= HIDDEN_STALL_MS) sleeps.push({ from, to: firedAt });
  }, DELAY_TICK_MS);
  const stopListening = on("hidden", () => delay.pause());

  // A hidden page's timers say nothing, but the browser may tell when it suspends the page. If it
  // doesn't, the stall goes unnoticed, and only a long silence counts as a gap.
  const onFreeze = (): void => delay.tick();
  const onResume = (): void => {
    delay.tick();
    delay.pause();
  };

  document.addEventListener("freeze", onFreeze);
  document.addEventListener("resume", onResume);

  return () => {
    document.removeEventListener("freeze", onFreeze);
    document.removeEventListener("resume", onResume);
    clearInterval(id);
    stopListening();
    delay.pause();
  };
}

function on(change: EnvironmentChange, listener: () => void): Close {
  const isNetwork = change === "online" || change === "offline";
  const [target, type] = isNetwork ? [window, change] : [document, "visibilitychange"];
  const handle = (): void => {
    if (isNetwork || document.visibilityState === change) listener();
  };
  target.addEventListener(type, handle);
  return () => target.removeEventListener(type, handle);
}

/** The longest delay for `setTimeout`. A longer one overflows 32 bits and fires immediately. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

function timer(milliseconds: number, fire: () => void): Close {
  const id = setTimeout(fire, Math.min(LONGEST_TIMER_MS, Math.max(0, milliseconds)));
  return () => clearTimeout(id);
}

/** The start of a relay's first frame, which no exporter sends. */
const RELAY_GREETING = '{"relay":';
/** After this many failed handshakes, a proxy is assumed to block the relay's sub-protocol. */
const RELAY_FAILURES_LIMIT = 2;

/** Opens a socket. If a relay answers, switches to the relay's sub-protocol. */
function openSocket(address: string, handlers: SocketHandlers, memory: RelayMemory): Close {
  // A relay resends what was missed since a position, so then no past is needed.
  const needsPast = memory.asksPast === true && memory.position === undefined;
  const url = needsPast ? withPast(address) : address;
  let end: Close = () => {};

  const openRelayed = (): void => {
    const deps = { open: openWebSocket, now, delay, timer: delay.timeout.bind(delay, timer) };
    end = new RelayedSocket(deps, url, handlers, memory).close;
  };

  if (memory.isRelay === true) {
    openRelayed();
  } else {
    end = openWebSocket(url, {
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

function findOverload(): TimeSpan | undefined {
  return [...loads].flatMap((load) => load.overload ?? []).toSorted((a, b) => a.from - b.from)[0];
}

/** Unlike a timer, a message is neither held back for 4 ms nor throttled in a hidden tab. */
function afterTurn(call: () => void): void {
  const { port1, port2 } = new MessageChannel();
  port1.addEventListener("message", () => {
    port1.close();
    call();
  });
  port1.start();
  port2.postMessage(undefined);
}

/** Opens a WebSocket, and returns the function that closes it. Throws if the URL is blocked. */
function openWebSocket(url: string, handlers: SocketHandlers, protocols: string[] = []): Close {
  const socket = new WebSocket(withKeptToken(withServerToken(url)), protocols);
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
    // Only a relay agrees on a sub-protocol. A cluster's own token is never stored.
    if (socket.protocol !== "") noteAdmitted(url);
    handlers.onOpen();
  };

  // When WebKit blocks an address, no `close` follows the `error`.
  const onError = (): void => {
    if (isOpen) return;
    listening.abort();
    onSocketFailed(url);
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

/** The page's server is a proxy for the exporters on its command line. */
function findProxy(url: string): StreamProxy | undefined {
  const { exporter = "", through } = serverFacts();
  const served = splitAddresses(exporter);
  const passed = through?.[served.findIndex((address) => validExporters([address]).includes(url))];
  if (passed === undefined) return undefined;

  const { href } = new URL(passed.path, location.href);
  const socketUrl = href.replace(/^http/, "ws");

  const ask = async (signal: AbortSignal): Promise<PageAccess> => {
    const response = await fetchFromServer(href, { method: "POST", signal });
    const access = (await response.text()).trim();
    return access === "direct" || access === "through" ? access : "none";
  };

  return {
    isOnlyWay: passed.isOnlyWay,
    ask: (answer) => askWithTimeout(ask, "none", answer),
    open: (handlers, asksPast) =>
      openWebSocket(asksPast ? withPast(socketUrl) : socketUrl, handlers),
  };
}

/** Finds out whether anything answers HTTP at the WebSocket's address. */
function probe(url: string, answer: (answered: boolean) => void): Close {
  const ask = async (signal: AbortSignal): Promise<boolean> => {
    // An opaque request: the page learns only that there was an answer.
    await fetch(url.replace(/^ws/, "http"), {
      mode: "no-cors",
      cache: "no-store",
      credentials: "omit",
      referrerPolicy: "no-referrer",
      signal,
    });
    return true;
  };

  return askWithTimeout(ask, false, answer);
}

/** Answers with the result of `ask`, or with `failed` if it throws or takes over `PROBE_MS`. */
function askWithTimeout<T>(
  ask: (signal: AbortSignal) => Promise<T>,
  failed: T,
  answer: (result: T) => void,
): Close {
  const control = new AbortController();
  const cancelTimeout = timer(PROBE_MS, () => control.abort());
  let isWaiting = true;

  const stop = (): void => {
    isWaiting = false;
    cancelTimeout();
    // This also discards a body that was not read.
    control.abort();
  };

  const finish = (result: T): void => {
    if (!isWaiting) return;
    stop();
    answer(result);
  };

  ask(control.signal).then(finish, () => finish(failed));
  return stop;
}

/**
 * Asks the browser whether the page may reach this address space. Chrome 142 has one permission,
 * `local-network-access`; later versions have one for this machine and one for the local network. A
 * browser rejects a name that it does not know.
 */
async function queryPermission(target: AddressSpace): Promise<LocalNetworkPermission> {
  // In an insecure context every permission reads "denied", although the user was never asked.
  if (!isSecureContext) return "insecure";

  const newName = target === "loopback" ? "loopback-network" : "local-network";
  for (const name of [newName, "local-network-access"]) {
    try {
      // TypeScript's DOM types don't have these permission names yet.
      const descriptor = { name } as unknown as PermissionDescriptor;
      return (await navigator.permissions.query(descriptor)).state;
    } catch {
      // This browser doesn't know the name, so try the next.
    }
  }

  return "unknown";
}

function localNetworkPermission(
  target: AddressSpace,
  answer: (state: LocalNetworkPermission) => void,
): Close {
  let isWaiting = true;
  const ask = async (): Promise<void> => {
    const state = await queryPermission(target);
    if (isWaiting) answer(state);
  };
  void ask();

  return () => {
    isWaiting = false;
  };
}
