/** The real browser, with what the page's own server adds: tokens, peers and a proxy. */
import { splitAddresses } from "#viewer/core/base/index.ts";
import { type PageAccess, withPast } from "#viewer/core/relay/index.ts";
import { validExporters } from "#viewer/app/socket/address.ts";
import {
  askWithTimeout,
  createBrowserEnvironment,
} from "#viewer/app/socket/browser-environment.ts";
import type { BrowserEnvironment, StreamProxy } from "#viewer/app/socket/environment.ts";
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
import { type SocketAccess, openSocket, openWebSocket } from "#viewer/app/socket/web-socket.ts";

const ACCESS: SocketAccess = {
  withTokens: (url) => withKeptToken(withServerToken(url)),
  // A cluster's own token is never stored.
  onRelayOpened: noteAdmitted,
  onFailed: onSocketFailed,
};

/** `mayPause` says whether a hidden page may stop reconnecting. */
export function createServedEnvironment(mayPause?: () => boolean): BrowserEnvironment {
  return {
    ...createBrowserEnvironment(mayPause),
    openSocket: (url, handlers, memory) => openSocket(url, handlers, memory, ACCESS),
    findProxy,
    addPeers,
    lacksToken: (url, isProxied) => hasNewToken() && (isProxied || takesServerToken(url)),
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
      openWebSocket(asksPast ? withPast(socketUrl) : socketUrl, handlers, ACCESS),
  };
}
