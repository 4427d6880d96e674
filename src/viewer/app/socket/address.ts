/** Turns what a viewer typed, or a link holds, into the WebSocket URL of an exporter. */
import {
  type Result,
  TOKEN_PARAMETER,
  fail,
  ok,
  displayText,
  joinAddresses,
  maskSecrets,
  parseAddresses,
  splitAddresses,
} from "#viewer/core/base/index.ts";
import { addressSpaceOf } from "./address-space.ts";

const DEFAULT_PORT = 10_100;
export const ADDRESS_LIMIT = 2_000;

const EXAMPLE = "such as 192.168.1.7:10100 or wss://raft.example.org/export";
const SCHEME = /^([a-z][a-z0-9+.-]*):\/\//i;
// oxlint-disable-next-line no-control-regex -- a URL would silently drop control characters
const SPACE = /[\s\u0000-\u001f\u007f]/;

/**
 * Normalises `host`, `host:port`, an IPv6 address or a WebSocket URL. On failure, returns a
 * sentence that says what to change. A bare host gets the exporter's default port; a URL is taken
 * as written, so one without a port means 80 or 443.
 */
export function parseExporter(text: string): Result<string, string> {
  if (text.length > ADDRESS_LIMIT) {
    return fail(`The address is longer than ${ADDRESS_LIMIT} characters; shorten it.`);
  }
  const typed = text.trim();
  if (typed === "") return fail(`Type the address of an exporter, ${EXAMPLE}.`);
  if (SPACE.test(typed)) return fail("An address holds no spaces; take them out.");
  const scheme = SCHEME.exec(typed)?.[1]?.toLowerCase();
  return scheme === undefined ? parseHostAndPort(typed) : parseUrl(typed, scheme);
}

/** Normalises a comma-separated list of addresses. */
export function parseExporters(text: string): Result<string, string> {
  return parseAddresses(text, parseExporter);
}

/** Returns the URLs of the valid addresses, without duplicates. */
export function validExporters(addresses: readonly string[]): readonly string[] {
  return [...new Set(addresses.map(parseExporter).flatMap((url) => (url.ok ? url.value : [])))];
}

/** Parses a list from the page's server or from storage, skipping invalid addresses. */
export function exportersIn(list = ""): readonly string[] {
  return validExporters(splitAddresses(list));
}

function parseUrl(typed: string, scheme: string): Result<string, string> {
  const rest = typed.slice(scheme.length);
  if (scheme === "http" || scheme === "https") {
    const secure = scheme === "http" ? "ws" : "wss";
    return fail(`An exporter speaks WebSocket: write ${secure}${displayText(rest)} instead.`);
  }

  if (scheme !== "ws" && scheme !== "wss") {
    return fail(`${displayText(scheme, 24)}:// is not a WebSocket; use ws:// or wss://.`);
  }

  if (!isUrl(typed)) {
    return fail(`“${displayText(typed)}” is not a complete address; write it ${EXAMPLE}.`);
  }

  const url = new URL(typed);
  if (url.username !== "" || url.password !== "") return fail(CREDENTIALS);
  if (url.port === "0") return fail(badPort("0"));

  // WebSocket URLs can't have a fragment, and older browsers throw if there is one.
  url.hash = "";
  return ok(url.href);
}

const CREDENTIALS =
  "A WebSocket address can't carry a user name or password; leave out what stands before the @.";

function badPort(port: string): string {
  const portText = displayText(port, 24);
  return `“${portText}” is not a port; use a number from 1 to 65535, as in host:10100.`;
}

function parseHostAndPort(typed: string): Result<string, string> {
  if (typed.includes("@")) return fail(CREDENTIALS);
  if (/[/\\?#]/.test(typed)) {
    return fail(`An address with a path must be a whole URL: write ws:// before it.`);
  }

  if (/^[0-9]+$/.test(typed)) {
    return fail(
      `“${displayText(typed, 24)}” is only a number; write a host, as in 127.0.0.1:10100.`,
    );
  }

  const { host, port } = split(typed);
  const number = /^[0-9]{1,6}$/.test(port) ? Number(port) : 0;
  if (number < 1 || number > 65_535) return fail(badPort(port));

  const url = `ws://${host}:${number}/`;
  if (host === "" || !isUrl(url)) {
    // Quote the host as it was typed, without the IPv6 brackets that `split` may have added.
    const given = typed.includes(host) ? host : typed;
    return fail(
      `“${displayText(given)}” is not a host; write a name or an IP address, ${EXAMPLE}.`,
    );
  }

  return ok(new URL(url).href);
}

function split(typed: string): { host: string; port: string } {
  const bracketed = /^(\[[^\]]*\])(?::(.*))?$/.exec(typed);
  if (bracketed !== null) {
    return { host: bracketed[1] ?? "", port: bracketed[2] ?? `${DEFAULT_PORT}` };
  }
  const colon = typed.indexOf(":");
  if (colon === -1) return { host: typed, port: `${DEFAULT_PORT}` };
  // Several colons without brackets mean an IPv6 address without a port.
  if (typed.includes(":", colon + 1)) return { host: `[${typed}]`, port: `${DEFAULT_PORT}` };
  return { host: typed.slice(0, colon), port: typed.slice(colon + 1) };
}

/** Caches the last result of `hostAndPort`, which is called in every frame and is slow. */
let lastHost = { url: "", host: "" };

/** `host:port` of a URL from `parseExporter`, safe to display. */
export function hostAndPort(url: string): string {
  if (url !== lastHost.url) lastHost = { url, host: parseHost(url) };
  return lastHost.host;
}

function parseHost(url: string): string {
  if (!isUrl(url)) return displayText(url);
  const { hostname, port, protocol } = new URL(url);
  return displayText(`${hostname}:${port === "" ? (protocol === "wss:" ? 443 : 80) : port}`, 80);
}

/** Removes the secret tokens from a list of URLs. Only the result may be stored or displayed. */
export function withoutToken(list: string): string {
  return joinAddresses(splitAddresses(list).map(removeToken));
}

function removeToken(url: string): string {
  if (!isUrl(url)) return url;
  const address = new URL(url);
  const secrets = [...address.searchParams].filter(([name, value]) => {
    const parameter = `?${name}=${encodeURIComponent(value)}`;
    return name === "token" || maskSecrets(parameter) !== parameter;
  });
  for (const [name] of secrets) address.searchParams.delete(name);
  return secrets.length === 0 ? url : address.href;
}

/** Adds a token to a URL, unless that has one. The rest of its query stays as it was written. */
export function withToken(url: string, token: string | undefined): string {
  if (token === undefined || new URL(url).searchParams.has(TOKEN_PARAMETER)) return url;
  return `${url}${url.includes("?") ? "&" : "?"}${TOKEN_PARAMETER}=${encodeURIComponent(token)}`;
}

/** A URL's scheme, host, port and path. The page adds queries of its own. */
export function placeOf(url: string): string {
  return url.replace(/\?.*/, "");
}

export function isLoopbackUrl(url: string): boolean {
  return isUrl(url) && addressSpaceOf(new URL(url).hostname) === "loopback";
}

/** Like `URL.canParse`, which needs Safari 17 or Chrome 120. */
export function isUrl(text: string, base?: string | URL): boolean {
  try {
    return Boolean(new URL(text, base));
  } catch {
    return false;
  }
}
