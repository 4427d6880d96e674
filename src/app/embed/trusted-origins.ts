/** Decides what an embedding page may do: it could trick viewers into clicks. */

interface EmbeddingPage {
  readonly origin: string;
  readonly ownOrigin: string;
  /** The origins that may embed this page, from `--embed-from`. */
  readonly allowedOrigins: readonly string[];
}

/** A page without an origin gets no response, because any page could receive it. */
export function mayGetResponses({ origin, allowedOrigins, ownOrigin }: EmbeddingPage): boolean {
  if (!/^https?:\/\//.test(origin)) return false;
  return allowedOrigins.length === 0 || origin === ownOrigin || allowedOrigins.includes(origin);
}

export function mayGetLiveData({ origin, ownOrigin, allowedOrigins }: EmbeddingPage): boolean {
  return origin === ownOrigin || allowedOrigins.includes(origin);
}

/** `raftglass-embed-from`, as the server wrote it. */
export function parseOrigins(content: string | undefined): readonly string[] {
  return (content ?? "").split(" ").filter((origin) => origin !== "");
}

/** The embedding page is of our own origin, and not embedded itself. */
export function isFramedBySameOrigin({ top, parent, location }: Window): boolean {
  try {
    return parent !== null && top === parent && parent.location.origin === location.origin;
  } catch {
    // Reading the location of another origin throws.
    return false;
  }
}
