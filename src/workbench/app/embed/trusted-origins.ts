/**
 * Decides what an embedding page may do. It is not trusted by default, because it could trick
 * viewers into clicking.
 */

interface EmbeddingPage {
  readonly origin: string;
  readonly ownOrigin: string;
  /** The origins that may embed this page, from `--embed-from`. */
  readonly allowedOrigins: readonly string[];
}

/**
 * Whether the embedding page's requests are answered. A page without an http(s) origin is refused:
 * a response to it would have to be posted to "*", which any page could receive.
 */
export function mayGetResponses({ origin, allowedOrigins, ownOrigin }: EmbeddingPage): boolean {
  if (!/^https?:\/\//.test(origin)) return false;
  return allowedOrigins.length === 0 || origin === ownOrigin || allowedOrigins.includes(origin);
}

export function mayGetLiveData({ origin, ownOrigin, allowedOrigins }: EmbeddingPage): boolean {
  return origin === ownOrigin || allowedOrigins.includes(origin);
}

/** Splits the content of the server's `raftglass-embed-from` meta tag into origins. */
export function parseOrigins(content: string | undefined): readonly string[] {
  return (content ?? "").split(" ").filter((origin) => origin !== "");
}
