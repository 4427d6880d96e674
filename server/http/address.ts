/** Reads the addresses on a command line, hides their secrets, and converts hosts for URLs. */
import { existsSync } from "node:fs";
import { isIPv4, isIPv6 } from "node:net";
import { networkInterfaces } from "node:os";
import {
  type Result,
  fail,
  maskSecrets,
  ok,
  parseAddresses,
  splitAddresses,
  trimAddress,
} from "#viewer/core/base/index.ts";

/** The Export API's default port. */
export const EXPORT_PORT = 10_100;
export const PAGE_PORT = 10_101;
export const HOST = "127.0.0.1";

const HOST_AND_PORT = /^(\[[0-9a-f:.]+\]|[a-z0-9._-]+)(?::([0-9]{1,5}))?$/i;
/** A URL's query. It must contain `=`, so that a file pattern such as `m?.log` doesn't match. */
const QUERY = /\/?\?[\w-]+=\S*$/;
const FILE_NAME = /[\\/]|\.(?:log|txt|json|ndjson|jsonl|gz|tgz|xz|txz|zst|tzst|tar|zip|har|out)$/i;
/** `user:password@host`, without a scheme. */
const BARE_LOGIN = /^[^\s/\\:]+:(?![/\\]).*@/;
const NO_LOGIN = "A browser sends no user name or password to a WebSocket.";

/**
 * The addresses in the arguments, with comma-separated lists split. Undefined if the arguments name
 * files.
 */
export function addressesAmong(words: readonly string[]): readonly string[] | undefined {
  if (words.some((word) => word === "-" || existsSync(word))) return undefined;
  const addresses = listedAddresses(words);
  return addresses.length > 0 && addresses.every(isAddress) ? addresses : undefined;
}

export function listedAddresses(words: readonly string[]): readonly string[] {
  // Don't split a word with a login: the halves of a password with a comma would not be masked.
  return words.flatMap((word) => (word.includes("@") ? word : splitAddresses(word)));
}

function isAddress(word: string): boolean {
  if (word.includes("://") || BARE_LOGIN.test(word)) return true;
  return !FILE_NAME.test(word.replace(QUERY, "")) && exporterUrl(word).ok;
}

/**
 * Whether an address is only a name, without scheme, port or query. It may be a mistyped file name.
 */
export function isBareName(address: string): boolean {
  return !/[:?]/.test(address) && !isIPv4(address);
}

/** The port that is written in an address. */
export function portIn(address: string): number | undefined {
  const port = isIPv6(address) ? undefined : /:(\d+)(?:[/?#]|$)/.exec(address)?.[1];
  return port === undefined ? undefined : Number(port);
}

/** The WebSocket URLs of addresses and lists of them, without repetitions. */
export function exporterUrls(addresses: readonly string[]): Result<readonly string[], string> {
  const list = parseAddresses(addresses.join(", "), exporterUrl);
  return list.ok ? ok(splitAddresses(list.value)) : list;
}

/** Masks tokens and passwords in an address or a list of addresses, even in an invalid one. */
export function hideSecrets(text: string): string {
  if (!/[@?]|:\/\//.test(text)) return text;
  const hide = (part: string): string =>
    BARE_LOGIN.test(part) ? maskSecrets(`://${part}`).slice("://".length) : maskSecrets(part);
  return text
    .split(/(?=,\s*\w+:\/\/)/)
    .map(hide)
    .join("");
}

/** Reads `host`, `host:port` or a URL, with any query, as a WebSocket URL, or says why it can't. */
export function exporterUrl(text: string): Result<string, string> {
  const written = trimAddress(text);
  // Accept http(s):// too, because an exporter serves its page and its stream at the same address.
  if (/^(?:ws|http)s?:\/\//i.test(written)) return webSocketUrl(written.replace(/^http/i, "ws"));

  if (written.includes("://")) {
    return fail("A URL must begin with ws://, wss://, http:// or https://.");
  }

  if (BARE_LOGIN.test(written)) return fail(NO_LOGIN);
  const host = written.replace(QUERY, "");

  // A browser reads a bare number as an address: 12345 is 0.0.48.57.
  if (/^[0-9]+$/.test(host)) return fail("That is only a number; write a host, or host:port.");
  const parts = HOST_AND_PORT.exec(isIPv6(host) ? `[${host}]` : host);
  if (parts === null) return fail("Write host, host:port, or a ws:// or wss:// URL.");

  return webSocketUrl(`ws://${parts[1]}:${parts[2] ?? EXPORT_PORT}${written.slice(host.length)}`);
}

function webSocketUrl(written: string): Result<string, string> {
  if (!URL.canParse(written)) return fail("The host or the port is not valid.");
  const url = new URL(written);
  if (url.username !== "" || url.password !== "") return fail(NO_LOGIN);
  if (url.port === "0") return fail("An exporter's port is a number from 1 to 65535.");
  url.hash = "";
  const root = url.pathname === "/" && url.search === "";
  return ok(root ? `${url.protocol}//${url.host}` : url.href);
}

/** Puts an IPv6 address in brackets, as URLs require. */
export function hostInUrl(host: string): string {
  return isIPv6(host) ? `[${host}]` : host;
}

/** Whether only this machine can reach that host. An IPv6 address may have brackets. */
export function isLoopbackHost(host: string): boolean {
  const name = host.replace(/^\[|\]$/g, "").toLowerCase();
  if (isIPv4(name)) return name.startsWith("127.");
  return name === "::1" || name === "localhost" || name.endsWith(".localhost");
}

/** Whether the host stands for all interfaces, as `0.0.0.0` and `::` do. */
export function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || (isIPv6(host) && /^[0:]+$/.test(host));
}

/** The host at which this machine reaches a server that listens on `host`. */
export function reachableHost(host: string): string {
  if (!isWildcard(host)) return hostInUrl(host);
  return isIPv4(host) ? HOST : "[::1]";
}

/** Matches the interfaces of containers, virtual machines and VPNs, which a hall's phones lack. */
const VIRTUAL =
  /^(?:docker|br-|bridge|virbr|veth|vmnet|vbox|u?tun|wg|tailscale)|VirtualBox|VMware/i;
const OUTER_HOSTS_LIMIT = 4;

/** The hosts at which other machines may reach a server that listens on `host`, likeliest first. */
export function outerHosts(host: string, interfaces = networkInterfaces()): readonly string[] {
  if (!isWildcard(host)) return isLoopbackHost(host) ? [] : [hostInUrl(host)];

  return Object.entries(interfaces)
    .toSorted(([a], [b]) => Number(VIRTUAL.test(a)) - Number(VIRTUAL.test(b)))
    .flatMap(([, found = []]) => found)
    .filter(({ internal, family }) => !internal && family === "IPv4")
    .map(({ address }) => address)
    .filter((address) => !address.startsWith("169.254."))
    .slice(0, OUTER_HOSTS_LIMIT);
}
