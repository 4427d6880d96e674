/** Writes the page's Content-Security-Policy. */
interface PolicyOptions {
  /** The policy is a `<meta>` of the page, not a header. */
  readonly inPage: boolean;
  /** Origins that may embed the page in a frame. */
  readonly embedFrom?: readonly string[];
}

/**
 * The page's Content-Security-Policy: its own scripts and styles only. It may connect to any
 * WebSocket, because the viewer chooses the exporter, and to http(s), to check whether anything
 * answers after a failed handshake.
 */
export function contentSecurityPolicy({ inPage, embedFrom = [] }: PolicyOptions): string {
  const rules = [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self'",
    "font-src 'self'",
    "manifest-src 'self'",
    "connect-src 'self' ws: wss: http: https:",
    "base-uri 'none'",
    "form-action 'none'",
    // Only our four workers may start. Each has its own Trusted Types policy, listed below.
    "worker-src 'self'",
    "require-trusted-types-for 'script'",
    "trusted-types raftglass-worker raftglass-reading raftglass-interval raftglass-offline",
  ];

  // A `<meta>` can't restrict who embeds the page.
  if (!inPage) {
    rules.push(`frame-ancestors ${embedFrom.length === 0 ? "'none'" : embedFrom.join(" ")}`);
  }

  return rules.join("; ");
}

/**
 * The policy of the worker that reads files; workers don't inherit the page's. It allows the xz and
 * zstd decompressors, which are WebAssembly in `data:` URLs, and no network connection.
 */
export const READING_WORKER = {
  path: /^\/assets\/reading-worker-[\w-]+\.js$/,
  policy: "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src data:",
} as const;
