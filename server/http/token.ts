/** Creates the secret token of a link, finds it in requests, and compares it in constant time. */
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";
import { type Result, fail, joinAddresses, ok, splitAddresses } from "../../src/core/base/index.ts";

/** The name of the parameter in an address. */
export const TOKEN_PARAMETER = "token";
/** The environment variable for a token that stays the same. */
export const TOKEN_VARIABLE = "RAFTGLASS_TOKEN";

/** 128 bits can't be guessed. */
const RANDOM_BYTES = 16;
const GIVEN = /^[A-Za-z0-9_-]{16,128}$/;
/** All ports of a host share their cookies, so the name includes the port. */
const COOKIE = "raftglass-";

export function randomToken(): string {
  return randomBytes(RANDOM_BYTES).toString("base64url");
}

/** Checks a token that the user chose. The error never repeats it. */
export function parseToken(text: string): Result<string, string> {
  if (GIVEN.test(text)) return ok(text);
  return fail(
    `${TOKEN_VARIABLE} must have 16 to 128 letters, digits, "-" or "_". ` +
      "Make one with: openssl rand -hex 16.",
  );
}

/** Whether the request has the token: in its address, as a bearer token or in the page's cookie. */
export function requestHasToken(
  token: string,
  address: string | undefined,
  headers: IncomingHttpHeaders,
): boolean {
  const carried = [...inAddress(address), ...asBearer(headers), ...inCookies(headers)];
  const wanted = hashOf(token);
  return carried.filter((text) => timingSafeEqual(hashOf(text), wanted)).length > 0;
}

/** Whether the address has a token, which is then moved to a cookie. */
export function addressHasToken(address: string | undefined): boolean {
  return inAddress(address).length > 0;
}

/** The address without its token, to be shown or passed on. */
export function withoutToken(address: string): string {
  const [path = "/", query = ""] = splitAt(address, "?");
  const parameters = new URLSearchParams(query);
  parameters.delete(TOKEN_PARAMETER);
  return parameters.size === 0 ? path : `${path}?${parameters}`;
}

/** Another exporter's address with its token hidden, to be printed. */
export function hideToken(address: string): string {
  const urls = splitAddresses(address);
  return joinAddresses(urls.map((url) => url.replace(/([?&]token=)[^&]*/g, "$1…")));
}

/** Scripts can't read the cookie, and other sites can't send it, except by a link to the page. */
export function tokenCookie(token: string, port: number): string {
  return `${COOKIE}${port}=${token}; Path=/; HttpOnly; SameSite=Lax`;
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

function inCookies({ cookie = "" }: IncomingHttpHeaders): readonly string[] {
  return cookie
    .split(";")
    .map((pair) => splitAt(pair.trim(), "="))
    .filter(([name]) => name?.startsWith(COOKIE))
    .map(([, value = ""]) => value);
}

function splitAt(text: string, mark: string): readonly string[] {
  const place = text.indexOf(mark);
  return place === -1 ? [text] : [text.slice(0, place), text.slice(place + mark.length)];
}
