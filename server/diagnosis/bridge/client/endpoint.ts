/** Reads the address of a server as a user writes it: a URL, or host and port. */
import { type Result, fail, ok, trimAddress } from "#viewer/core/base/index.ts";
import { hideSecrets, listedAddresses } from "../../../http/address.ts";
import type { TlsFlags } from "./credentials.ts";

/** A kind of server: what error messages call it ("an etcd"), and its default port. */
export interface EndpointKind {
  readonly server: string;
  readonly port: string;
  /** The URL may include a base path. */
  readonly hasPath?: true;
  /** The endpoint never asks for a password. */
  readonly isOpen?: true;
}

/** Parses the addresses that the user wrote into URLs, without duplicates. */
export function parseEndpoints(
  written: readonly string[],
  { cacert, cert }: TlsFlags,
  listening: EndpointKind,
): Result<readonly string[], string> {
  const urls = new Set<string>();
  for (const text of listedAddresses(written)) {
    const url = parseEndpoint(text, cacert !== undefined || cert !== undefined, listening);
    if (!url.ok) return url;
    urls.add(url.value);
  }
  return urls.size > 0 ? ok([...urls]) : fail(`Name a URL, such as http://host:${listening.port}.`);
}

/** The URL's origin, and a path if `hasPath`. `isTls` decides the scheme if none is written. */
export function parseEndpoint(
  written: string,
  isTls: boolean,
  { server, port: usualPort, hasPath, isOpen }: EndpointKind,
): Result<string, string> {
  const text = trimAddress(written);
  const shown = hideSecrets(text);
  const url = text.includes("://") ? text : `${isTls ? "https" : "http"}://${text}`;
  if (!URL.canParse(url)) return fail(`"${shown}" is not a URL. Use http://host:${usualPort}.`);

  const { protocol, hostname, port, username, password, pathname, search, hash } = new URL(url);
  if (protocol !== "http:" && protocol !== "https:") {
    return fail(`"${shown}" is not supported: ${server}'s URL starts with http:// or https://.`);
  }

  if (username !== "" || password !== "") {
    if (isOpen === true) {
      return fail(`Remove the user name and password: ${server} does not need them.`);
    }
    // Anybody who lists the processes of this machine would see the password.
    return fail("A password does not belong on the command line. Use --password-file.");
  }

  const isPlain = hasPath === true || pathname === "/";
  if (hostname === "" || !isPlain || search !== "" || hash !== "") {
    const without = hasPath === true ? "?" : "a path";
    return fail(
      `"${shown}" is not ${server}'s URL. Use http://host:${usualPort}, without ${without}.`,
    );
  }

  // `URL` drops the scheme's default port, so a port that was written is looked up in the text.
  const isUsual = port === "" && /:(80|443)(\/|$)/.test(text);
  const place = `${hostname}${isUsual ? "" : `:${port === "" ? usualPort : port}`}`;
  return ok(`${protocol}//${place}${pathname.replace(/\/+$/, "")}`);
}
