/**
 * Moves the token of the page's server from the link into the browser's storage. Unlike a cookie,
 * that storage belongs to one port, and the browser sends it nowhere.
 */
import { isObject } from "../../core/base/index.ts";
import type { TokenStorage } from "../sources/index.ts";
import { readAddress, updateAddress } from "./page-address.ts";
import { readStoredJson, writeStored } from "./storage.ts";

/** Takes the token out of the address, so that no projector or copied link shows it. */
export function takeLinkToken(): string | undefined {
  const { token } = readAddress();
  updateAddress({ token: undefined });
  return token;
}

export function tokenStorage(): TokenStorage {
  // A frame has only the token in its `src`, or the page around it would get data without one.
  const key = window.top === window ? "tokens" : "tokens.frame";
  // A proxy may put several servers into the folders of one origin.
  const folder = window.location.pathname.replace(/index\.html$/, "");

  const readAll = (): Readonly<Record<string, unknown>> => {
    const stored = readStoredJson(key);
    return isObject(stored) ? stored : {};
  };

  return {
    read() {
      const token = readAll()[folder];
      return typeof token === "string" ? token : undefined;
    },
    write: (token) => writeStored(key, JSON.stringify({ ...readAll(), [folder]: token })),
  };
}
