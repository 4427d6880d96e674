/**
 * The rules for who may connect. A wrong Host header reveals DNS rebinding, where another site's
 * name points at this machine; a wrong Origin header reveals another site's page; and the token
 * keeps out everybody who lacks the printed link, even on this machine. That is the owner's token.
 * The page's live link has a viewer's token instead, which only lets its holder watch.
 */
import { createHash, createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import { isIP } from "node:net";
import { hostname as machineName } from "node:os";
import { type Result, TOKEN_PARAMETER, fail, ok } from "#viewer/core/base/index.ts";
import { hostInUrl, isLoopbackHost, isWildcard } from "./address.ts";
import type { PlainResponse } from "./plain-response.ts";

interface GuardOptions {
  /** Where the server listens, as the user wrote it. */
  readonly host: string;
  /** Other names that the Host header may have. */
  readonly hosts: readonly string[];
  /** Other origins whose pages may connect. */
  readonly origins: readonly string[];
  /** The owner's token; absent if none is needed. */
  readonly token?: string;
  /** The user chose the token, so it is not printed. */
  readonly tokenIsKnown?: boolean;
}

export interface AccessGuard {
  /** The host name of the request, as in a URL; undefined if it is not allowed. */
  hostOf(header: string | undefined): string | undefined;
  /** Whether a page of that origin may connect to a server that was reached as `host`. */
  allowsOrigin(origin: string | undefined, host: string): boolean;
  /** The owner's token; undefined if none is needed. */
  readonly token: string | undefined;
  /** The token for links that go to others; undefined if none is needed. */
  readonly viewerToken: string | undefined;
  /** Whether the request may watch: it has one of the two tokens, or needs none. */
  isAuthorized(address: string | undefined, headers: IncomingHttpHeaders): boolean;
  /** Whether the request may also read files: it has the owner's token, or needs none. */
  isOwner(address: string | undefined, headers: IncomingHttpHeaders): boolean;
  /** The address to print, with the token unless the user chose it. */
  linkTo(address: string): string;
}

/**
 * A valid Host header. It excludes anything that `URL` would read as a user name, path or query.
 */
const HOST_HEADER = /^(?:[a-z0-9._-]+|\[[0-9a-f:.]+\])(?::[0-9]{1,5})?$/i;

export function createAccessGuard(allowed: GuardOptions): AccessGuard {
  const { host, hosts, origins, token } = allowed;
  const names = new Set([host, ...hosts].map((name) => normalHost(hostInUrl(name))));
  if (isWildcard(host)) {
    const name = machineName().toLowerCase();
    names.add(name).add(`${name}.local`);
  }

  // A server on all interfaces accepts any IP address as Host, since DNS rebinding needs a name.
  const anyAddress = isWildcard(host);

  const viewerToken = token === undefined ? undefined : deriveViewerToken(token);
  const isOwner: AccessGuard["isOwner"] = (address, headers) =>
    token === undefined || requestHasToken(token, address, headers);

  return {
    hostOf(header) {
      const name =
        header !== undefined && HOST_HEADER.test(header) ? normalHost(header) : undefined;
      if (name === undefined) return undefined;
      const address = anyAddress && isIP(name.replace(/^\[|\]$/g, "")) !== 0;
      return isLoopbackHost(name) || names.has(name) || address ? name : undefined;
    },
    allowsOrigin(origin, reachedAs) {
      // Only browsers send an origin. Without a browser there is no page to keep out.
      if (origin === undefined) return true;
      if (origins.includes(origin.toLowerCase())) return true;
      // This also rejects "null", the origin of file:// pages and sandboxed frames.
      if (!ORIGIN.test(origin) || !URL.canParse(origin)) return false;
      const { hostname } = new URL(origin);
      // Any port is allowed: the page may come from our server, another static server or Vite.
      return isLoopbackHost(hostname) || hostname === reachedAs;
    },
    token,
    viewerToken,
    isAuthorized: (address, headers) =>
      isOwner(address, headers) ||
      (viewerToken !== undefined && requestHasToken(viewerToken, address, headers)),
    isOwner,
    linkTo(address) {
      if (token === undefined || allowed.tokenIsKnown === true) return address;
      const url = new URL(address);
      url.searchParams.set(TOKEN_PARAMETER, token);
      return url.href;
    },
  };
}

/** A valid Origin header, which has only a scheme, a host and a port. */
const ORIGIN = /^https?:\/\/(?:[a-z0-9._-]+|\[[0-9a-f:.]+\])(?::[0-9]{1,5})?$/i;

function normalHost(host: string): string | undefined {
  return URL.canParse(`http://${host}`) ? new URL(`http://${host}`).hostname : undefined;
}

// Checks every request and handshake: host, origin and token.

/**
 * Why a request is refused, and what to do. The sentence never echoes anything from the request.
 */
export interface AccessRefusal extends PlainResponse {
  readonly status: 400 | 401 | 403 | 429 | 503;
}

/** A request that passed the check. */
interface AdmittedRequest {
  /** The host name from the request's Host header, normalised as in a URL. */
  readonly host: string;
}

export const NEEDS_TOKEN: AccessRefusal = {
  status: 401,
  sentence: "This needs the token in the link that raftglass printed.",
  headers: { "WWW-Authenticate": 'Bearer realm="raftglass"' },
};

export function checkAccess(
  request: IncomingMessage,
  guard: AccessGuard,
): Result<AdmittedRequest, AccessRefusal> {
  const checked = checkHostAndOrigin(request, guard);
  if (!checked.ok || guard.isAuthorized(request.url, request.headers)) return checked;
  return fail(NEEDS_TOKEN);
}

/** The check for the page's own files, which need no token. */
export function checkHostAndOrigin(
  { headers, headersDistinct }: IncomingMessage,
  guard: AccessGuard,
): Result<AdmittedRequest, AccessRefusal> {
  // With two Host headers, a proxy may have checked a different one than we do.
  if ((headersDistinct["host"] ?? []).length > 1) {
    return fail({ status: 400, sentence: "A request must have only one Host header." });
  }

  const host = guard.hostOf(headers.host);
  if (host === undefined) {
    const sentence =
      "Raftglass does not answer to that host name. Use its address, or start it with " +
      "--allow-host.";
    return fail({ status: 403, sentence });
  }

  if (!guard.allowsOrigin(headers.origin, host)) {
    const sentence =
      "Pages of that origin may not watch, unless raftglass is started with --allow-origin.";
    return fail({ status: 403, sentence });
  }

  return ok({ host });
}

// Creates the secret token of a link, finds it in requests, and compares it in constant time.

/** The environment variable with which users set a fixed token instead of a random one. */
export const TOKEN_VARIABLE = "RAFTGLASS_TOKEN";

/** The size of a random token: 128 bits, which can't be guessed. */
const RANDOM_BYTES = 16;
const VALID_TOKEN = /^[A-Za-z0-9_-]{16,128}$/;

/** It is hexadecimal, because terminals and chats may cut a final `-` or `_` off a link. */
export function randomToken(): string {
  return randomBytes(RANDOM_BYTES).toString("hex");
}

/**
 * The owner's token can't be worked out from the result. Classes keep their links, so a fixed token
 * must give the same result in every release.
 */
function deriveViewerToken(token: string): string {
  const digest = createHmac("sha256", token).update("raftglass viewer").digest();
  return digest.subarray(0, RANDOM_BYTES).toString("hex");
}

/** Checks a token that the user chose. The error never repeats it. */
export function parseToken(text: string): Result<string, string> {
  if (VALID_TOKEN.test(text)) return ok(text);
  return fail(
    `${TOKEN_VARIABLE} must have 16 to 128 letters, digits, "-" or "_". ` +
      "Make one with: openssl rand -hex 16.",
  );
}

/**
 * Whether the request has the token, in its address or as a bearer token. A cookie won't do, since
 * browsers send it to every port of a host, and with every other port's requests.
 */
function requestHasToken(
  token: string,
  address: string | undefined,
  headers: IncomingHttpHeaders,
): boolean {
  const carried = [...inAddress(address), ...asBearer(headers)];
  const wanted = hashOf(token);
  return carried.filter((text) => timingSafeEqual(hashOf(text), wanted)).length > 0;
}

function hashOf(text: string): Buffer {
  return createHash("sha256").update(text).digest();
}

function inAddress(address = ""): readonly string[] {
  const [, query = ""] = splitAt(address, "?");
  return new URLSearchParams(query).getAll(TOKEN_PARAMETER);
}

function asBearer({ authorization = "" }: IncomingHttpHeaders): readonly string[] {
  const bearer = /^bearer +(\S+)$/i.exec(authorization);
  return bearer?.[1] === undefined ? [] : [bearer[1]];
}

function splitAt(text: string, mark: string): readonly string[] {
  const place = text.indexOf(mark);
  return place === -1 ? [text] : [text.slice(0, place), text.slice(place + mark.length)];
}
