/**
 * Moves the token of the page's server from the link into the browser's storage. Unlike a cookie,
 * that storage belongs to one port, and the browser sends it nowhere.
 */
import { isObject } from "#viewer/core/base/index.ts";
import type { TokenStorage } from "../sources/index.ts";
import { readAddress, updateAddress } from "./page-address.ts";
import { readNote, writeNote } from "./screen-history.ts";
import { type StorageKey, readStoredJson, writeStored } from "./storage.ts";

/** Takes the token out of the address, so that no projector or copied link shows it. */
export function takeLinkToken(): string | undefined {
  const { token } = readAddress();
  updateAddress({ token: undefined });
  return token;
}

export function tokenStorage(): TokenStorage {
  // A proxy may put several servers into the folders of one origin.
  const folder = window.location.pathname.replace(/index\.html$/, "");
  return window.top === window ? storageIn("tokens", folder) : FRAME_STORAGE;
}

/** The token of the exporter at that address, which lasts as long as the tab. */
export function exporterTokenStorage(place: string): TokenStorage {
  return storageIn("tokens.exporters", place);
}

/**
 * A frame has only the token in its `src`, or the page around it would get data without one. The
 * frames of a tab share their storage, but not their entries in its history.
 */
const FRAME_STORAGE: TokenStorage = {
  read: () => asToken(readNote("token")),
  write: (token) => writeNote("token", token),
};

function storageIn(key: StorageKey, place: string): TokenStorage {
  const readAll = (): Readonly<Record<string, unknown>> => {
    const stored = readStoredJson(key);
    return isObject(stored) ? stored : {};
  };

  return {
    read: () => asToken(readAll()[place]),
    write: (token) => writeStored(key, JSON.stringify({ ...readAll(), [place]: token })),
  };
}

function asToken(stored: unknown): string | undefined {
  return typeof stored === "string" ? stored : undefined;
}
