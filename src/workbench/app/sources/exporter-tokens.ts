/**
 * Keeps the tokens of the relays that a viewer has typed, for as long as the tab lasts. The page's
 * address doesn't have them, so a reload would lose them. Each goes only to where it has worked.
 */
import { TOKEN_PARAMETER } from "#viewer/core/base/index.ts";
import { placeOf, withToken } from "#viewer/app/socket/address.ts";
import type { TokenStorage } from "./own-server.ts";

let storageOf: ((place: string) => TokenStorage) | undefined;

export function keepExporterTokens(inStorage: (place: string) => TokenStorage): void {
  storageOf = inStorage;
}

/** Call this when a relay has admitted the page at `url`. */
export function noteAdmitted(url: string): void {
  const token = new URL(url).searchParams.get(TOKEN_PARAMETER);
  if (token !== null) storageOf?.(placeOf(url)).write(token);
}

/** Adds the token that has last worked there, unless the URL has one. */
export function withKeptToken(url: string): string {
  return withToken(url, storageOf?.(placeOf(url)).read());
}
