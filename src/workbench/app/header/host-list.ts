/** The text of the host field, which never shows a secret token. */
import { splitAddresses, trimAddress } from "#viewer/core/base/index.ts";
import { hostAndPort, parseExporters, withoutToken } from "#viewer/app/socket/index.ts";
import { type AppState, watchedUrl } from "../store/index.ts";

/**
 * Lists the watched exporter, then the others that were named. Undefined unless the source is live.
 */
export function listHosts(state: AppState): string | undefined {
  const watched = watchedUrl(state);
  if (watched === undefined) return undefined;
  const named = state.session?.exporters?.named() ?? [];
  const urls = new Set([watched, ...named.map(withoutToken)]);
  return [...urls]
    .map((url) => (url === `ws://${hostAndPort(url)}/` ? hostAndPort(url) : url))
    .join(", ");
}

/** Adds the hidden tokens back to an edited list of hosts, for each address that was kept. */
export function restoreTokens({ session }: AppState, typed: string): string {
  const parsed = parseExporters(trimAddress(typed));
  if (!parsed.ok) return typed;
  const named = session?.exporters?.named() ?? [];
  return splitAddresses(parsed.value)
    .map((url) => named.find((known) => withoutToken(known) === url) ?? url)
    .join(", ");
}
