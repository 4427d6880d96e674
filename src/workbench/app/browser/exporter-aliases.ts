/**
 * Turns the parameters that people guess, such as `?host=a&port=1`, into `?exporter=`. The page
 * does this before it reads its address, so that its guards and links know only one parameter.
 */
import { joinAddresses, splitAddresses } from "#viewer/core/base/index.ts";

/** If an address has several of these, the first in this list counts. */
const NAMES = ["exporter", "host", "ws", "url", "server"];

const BARE_IPV6 = /^[\da-f]*:[\da-f]*:[\da-f:.]*$/i;
/** The beginning of an address up to the end of its host, unless a port follows. */
const HOST_WITHOUT_PORT = /^(?:\w+:\/\/)?(?:\[[^\]]*\]|[^:/?#]+)(?=[/?#]|$)/;

/** Returns `href` with its exporter in `?exporter=`. The value is not checked here. */
export function withoutAliases(href: string): string {
  const address = new URL(href);
  const query = address.searchParams;
  const list = NAMES.map((name) => query.get(name)?.trim()).find(Boolean);
  const aliases = [...NAMES.slice(1), "port"].filter((name) => query.has(name));
  if (list === undefined || aliases.length === 0) return href;

  const port = query.get("port")?.trim();
  const exporters = splitAddresses(list).map((each) => (port ? withPort(each, port) : each));

  // Delete the unused ones too: they may hold a token.
  for (const name of aliases) query.delete(name);
  query.set("exporter", joinAddresses(exporters));
  return address.href;
}

/** Adds the port to an address that has none. It is escaped, so it can't name another host. */
function withPort(address: string, port: string): string {
  const bracketed = address.replace(BARE_IPV6, "[$&]");
  return bracketed.replace(HOST_WITHOUT_PORT, (host) => `${host}:${encodeURIComponent(port)}`);
}
