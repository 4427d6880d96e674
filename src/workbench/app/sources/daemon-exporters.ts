/** Chooses the exporters of a page that a daemon has served, perhaps through a proxy. */
import { exportersIn } from "#viewer/app/socket/address.ts";

/**
 * Returns the exporters to connect to. `served` is the daemon's list, which begins with its own
 * address as the daemon saw it. If the page's address differs, a proxy lies between them. Only the
 * page's address is returned then, because connecting to the peers would bypass the proxy.
 */
export function daemonExporters(served: string | undefined, href: string): string {
  const { origin, pathname } = new URL(href);
  const path = pathname.replace(/index\.html$/, "").replaceAll(",", "%2C");
  const own = `${origin.replace(/^http/, "ws")}${path}`;
  return served !== undefined && own === exportersIn(served)[0] ? served : own;
}
