/** The real browser, behind the interface that tests replace with a fake. */
import type { AddressSpace, PageLocation } from "./address-space.ts";
import { delay, measureDelay, now, on, sleeps, timer } from "./browser-clock.ts";
import type { Close } from "./connection.ts";
import { type BrowserEnvironment, type LocalNetworkPermission, PROBE_MS } from "./environment.ts";
import { findOverload, openSocket } from "./web-socket.ts";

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
    isOnline: () => navigator.onLine,
    isHidden: () => document.visibilityState === "hidden" && mayPause(),
    on,
    probe,
    localNetworkPermission,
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
export function askWithTimeout<T>(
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
