/** Serves the built page, and for `demo` the actions of its buttons. */
import { createReadStream } from "node:fs";
import { readFile, readdir, stat } from "node:fs/promises";
import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { extname, join } from "node:path";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import sirv from "sirv";
import { type Result, fail, ok } from "../../src/core/base/index.ts";
import {
  type AccessGuard,
  addressHasToken,
  checkAccess,
  tokenCookie,
  pathWithoutToken,
} from "./access-guard.ts";
import { READING_WORKER, contentSecurityPolicy } from "./content-security-policy.ts";
import {
  DEMO_PATH,
  type DemoControls,
  type PageAudience,
  SHOWN_PATH,
  createDemoHandler,
  isFromThisMachine,
} from "./demo-requests.ts";
import {
  SERVER_LIMITS,
  type ServerLimits,
  type UpgradeHandler,
  createLimitedServer,
} from "./limits.ts";
import { type ListenOptions, listen } from "./listen.ts";
import { type PlainResponse, sendPlainResponse } from "./plain-response.ts";

interface PageServer {
  readonly port: number;
  readonly close: () => Promise<void>;
}

/** The streams that the page can get from this server, if it can't connect to their exporters. */
export interface PassedStreams {
  /** A relative path for each exporter, in the order of `exporterFor`. */
  readonly paths: readonly string[];
  /** Answers a POST to one of the paths. */
  answer(request: IncomingMessage, response: ServerResponse): Promise<void>;
  /** Takes every WebSocket handshake, and checks access itself. */
  readonly upgrade: UpgradeHandler;
}

export interface PageServerOptions {
  readonly listenOn: ListenOptions;
  readonly guard: AccessGuard;
  /** The folder of the built page. */
  readonly folder: string;
  /** The exporter's address for a page that was reached under that host name. */
  readonly exporterFor: (host: string) => string;
  /** Origins that may embed the page in a frame; none by default. */
  readonly embedFrom?: readonly string[];
  /** Further files to serve: a map from URL path to file path. */
  readonly files?: ReadonlyMap<string, string>;
  /** The URL path, among `files`, of the log that the live view is made from. */
  readonly log?: string | undefined;
  /** The query string that makes the page open `files`. */
  readonly query?: string;
  /**
   * A local port that the page offers to connect to, because another exporter may be listening
   * there.
   */
  readonly offeredPort?: number;
  readonly demo?: DemoControls | undefined;
  readonly audience?: PageAudience | undefined;
  readonly passed?: PassedStreams | undefined;
  readonly limits?: ServerLimits;
}

const HEADERS = {
  "X-Content-Type-Options": "nosniff",
  // The page needs the referrer to tell its own links from another site's.
  "Referrer-Policy": "same-origin",
  "Cross-Origin-Opener-Policy": "same-origin",
  "Cross-Origin-Resource-Policy": "same-origin",
  // Features that are not listed stay allowed: local network access, clipboard and full screen.
  "Permissions-Policy": "camera=(), microphone=(), geolocation=(), usb=(), serial=(), payment=()",
} as const;

/** The paths that built files can have: no percent escapes, leading dots or empty segments. */
const PLAIN_PATH = /^(?:\/[A-Za-z0-9_-][A-Za-z0-9_.-]*)+$/;
/** Vite puts a hash of the content into these files' names. */
const HASHED = "/assets/";
const YEAR_S = 31_536_000;

export async function openPageServer(
  options: PageServerOptions,
): Promise<Result<PageServer, string>> {
  const { guard, folder, embedFrom = [], limits = SERVER_LIMITS } = options;
  const headers = {
    "Content-Security-Policy": contentSecurityPolicy({ inPage: false, embedFrom }),
    ...HEADERS,
  };

  // `dev` looks for the file at each request, so that a rebuilt page is served at once.
  const serveFile = sirv(folder, { dev: true, etag: true, extensions: [] });
  const sendGzipped = gzippedAssets(join(folder, HASHED));

  const sendBuilt = async (path: string, request: IncomingMessage, response: ServerResponse) => {
    const isSent =
      path.startsWith(HASHED) && (await sendGzipped(path.slice(HASHED.length), request, response));
    if (isSent || response.destroyed) return;
    protectFileServer(request, response);
    serveFile(request, response, () => sendPlainResponse(response, NOT_FOUND));
  };

  const { audience, passed } = options;
  const through = passed?.paths ?? [];
  const answerDemo = options.demo && createDemoHandler(options.demo);

  const respond: RequestListener = (request, response) => {
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    const access = checkAccess(request, guard);
    const path = (request.url ?? "").split(/[?#]/, 1)[0] ?? "";
    if (!access.ok) {
      sendPlainResponse(response, access.error);
    } else if (audience && request.method === "POST" && path === `/${SHOWN_PATH}`) {
      audience.onPageShown();
      response.writeHead(204).end();
    } else if (answerDemo && path.startsWith(DEMO_PATH)) {
      answerDemo(request, response, access.value.host);
    } else if (passed && request.method === "POST" && through.includes(path.slice(1))) {
      void passed.answer(request, response);
    } else if (request.method !== "GET" && request.method !== "HEAD") {
      sendPlainResponse(response, METHOD_NOT_ALLOWED);
    } else if (path === "/" || path === "/index.html") {
      if (guard.token !== undefined && addressHasToken(request.url)) {
        moveTokenToCookie(request, response, guard.token);
      } else {
        const exporter = options.exporterFor(access.value.host);
        const { log, query, offeredPort } = options;
        const mayAct = answerDemo !== undefined && isFromThisMachine(request, access.value.host);
        // Browsers ask for HTML by name, unlike a program that only checks the port.
        const isBrowser = request.headers.accept?.includes("text/html") === true;
        const isAwaited = audience !== undefined && isBrowser;
        if (isAwaited) audience.onPageRequested();
        const facts = { exporter, through, embedFrom, log, query, offeredPort, mayAct, isAwaited };
        void sendIndex(request, response, folder, facts);
      }
    } else if (options.files?.has(path) === true) {
      void sendFile(response, options.files.get(path) ?? "");
    } else if (PLAIN_PATH.test(path)) {
      response.setHeader("Cache-Control", cacheControl(path));
      if (READING_WORKER.path.test(path)) {
        response.setHeader("Content-Security-Policy", READING_WORKER.policy);
      }
      if (path.endsWith(".ndjson")) response.setHeader("Content-Type", "application/x-ndjson");
      void sendBuilt(path, request, response);
    } else {
      sendPlainResponse(response, NOT_FOUND);
    }
  };

  const server = createLimitedServer(limits, respond, passed?.upgrade);
  const opened = await listen(server, options.listenOn);
  if (!opened.ok) return fail(opened.error);

  return ok({
    port: opened.value,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  });
}

const METHOD_NOT_ALLOWED: PlainResponse = {
  status: 405,
  sentence: "Only GET and HEAD are supported.",
  headers: { Allow: "GET, HEAD" },
};
const NOT_FOUND: PlainResponse = {
  status: 404,
  sentence: "There is nothing here. The page is at /.",
};
const NOT_BUILT: PlainResponse = {
  status: 503,
  sentence: "The page is not there. Build it again: npm run build.",
};

function cacheControl(path: string): string {
  return path.startsWith(HASHED) ? `public, max-age=${YEAR_S}, immutable` : "no-cache";
}

/**
 * Moves the token from the URL to a cookie, to keep it out of history, projectors and copied links.
 */
function moveTokenToCookie(
  request: IncomingMessage,
  response: ServerResponse,
  token: string,
): void {
  const { socket, url = "/" } = request;
  response.writeHead(303, {
    Location: pathWithoutToken(url),
    "Set-Cookie": tokenCookie(token, socket.localPort ?? 0),
    "Cache-Control": "no-store",
  });
  response.end();
}

/**
 * Works around three problems of the file server: it throws on a range that ends before it begins,
 * misses read errors, and leaves files open when the reader disconnects.
 */
function protectFileServer(request: IncomingMessage, response: ServerResponse): void {
  // Without a range the whole file is sent, which is always allowed.
  delete request.headers.range;
  response.once("pipe", (file: Readable) => {
    file.once("error", () => response.destroy());
    response.once("close", () => file.destroy());
  });
}

/** Sends a file as raw bytes. The page detects its format. */
async function sendFile(response: ServerResponse, file: string): Promise<void> {
  response.setHeader("Content-Type", "application/octet-stream");
  response.setHeader("Cache-Control", "no-store");

  try {
    response.setHeader("Content-Length", (await stat(file)).size);
    await pipeline(createReadStream(file), response);
  } catch {
    // The reader left, or the file is gone.
    if (response.headersSent) {
      response.destroy();
    } else {
      sendPlainResponse(response, NOT_FOUND);
    }
  }
}

async function sendIndex(
  request: IncomingMessage,
  response: ServerResponse,
  folder: string,
  facts: Omit<IndexPageFacts, "fetchSite">,
): Promise<void> {
  const site = request.headers["sec-fetch-site"];
  const fetchSite = typeof site === "string" ? site : undefined;
  try {
    const html = await readFile(join(folder, "index.html"), "utf8");
    // The page must not be cached, because its `<meta>` tags differ between requests.
    response.writeHead(200, {
      "Content-Type": "text/html; charset=utf-8",
      "Cache-Control": "no-store",
    });
    response.end(indexPage(html, { ...facts, fetchSite }));
  } catch {
    sendPlainResponse(response, NOT_BUILT);
  }
}

// Adds what only the server knows to the head of index.html.

interface IndexPageFacts {
  /** The exporter to show if the page's address names none. */
  readonly exporter: string;
  /** The paths at which this server can pass those exporters' streams on. */
  readonly through?: readonly string[];
  /** The browser's `Sec-Fetch-Site` header, which tells whether another site opened the page. */
  readonly fetchSite: string | undefined;
  /** The URL path of the log that the live view is made from. */
  readonly log?: string | undefined;
  /** The query to use if the page's address asks for nothing. */
  readonly query?: string | undefined;
  readonly offeredPort?: number | undefined;
  /** Whether this viewer gets the demo's buttons. */
  readonly mayAct?: boolean;
  /** Whether the page should report that it shows the demo. */
  readonly isAwaited?: boolean;
  /** Origins that may embed the page and receive its messages. */
  readonly embedFrom?: readonly string[];
}

const SITES: ReadonlySet<string> = new Set(["none", "same-origin", "same-site", "cross-site"]);

export function indexPage(html: string, facts: IndexPageFacts): string {
  const { exporter, fetchSite, log, query, offeredPort, mayAct, embedFrom = [] } = facts;
  const metas = [meta("raftglass-exporter", exporter)];
  if (fetchSite !== undefined && SITES.has(fetchSite)) {
    metas.push(meta("raftglass-opened", fetchSite));
  }

  if (facts.through?.length) metas.push(meta("raftglass-through", facts.through.join(" ")));
  if (log !== undefined) metas.push(meta("raftglass-log", log));
  if (query !== undefined) metas.push(meta("raftglass-query", query));
  if (offeredPort !== undefined) metas.push(meta("raftglass-offered-port", `${offeredPort}`));
  if (mayAct === true) metas.push(meta("raftglass-demo", DEMO_PATH));
  if (facts.isAwaited === true) metas.push(meta("raftglass-shown", SHOWN_PATH));
  if (embedFrom.length > 0) metas.push(meta("raftglass-embed-from", embedFrom.join(" ")));
  const end = html.indexOf("</head>");

  // A page without a head is not ours and stays unchanged.
  return end === -1 ? html : `${html.slice(0, end)}${metas.join("")}${html.slice(end)}`;
}

function meta(name: string, content: string): string {
  return `<meta name="${name}" content="${escaped(content)}" />`;
}

function escaped(text: string): string {
  return text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}

// Gzips the page's scripts and styles on first request, so the package needs no compressed copies.

const TYPES = new Map([
  [".js", "text/javascript"],
  [".css", "text/css"],
]);

/**
 * Sends an asset gzipped. Resolves with false, having sent nothing, if it is missing or can't be
 * gzipped.
 */
type SendGzipped = (
  name: string,
  request: IncomingMessage,
  response: ServerResponse,
) => Promise<boolean>;

/**
 * Caches the gzipped files of `folder`. Their names contain a content hash, so they never go stale.
 */
function gzippedAssets(folder: string): SendGzipped {
  const kept = new Map<string, Buffer>();
  const compress = async (name: string): Promise<Buffer | undefined> => {
    // Require the exact name. On a case-insensitive disk, other spellings could fill the cache.
    if (!(await readdir(folder)).includes(name)) return undefined;
    return promisify(gzip)(await readFile(join(folder, name)));
  };

  return async (name, request, response) => {
    const type = TYPES.get(extname(name));
    if (type === undefined) return false;

    response.setHeader("Vary", "Accept-Encoding");
    if (request.headers["accept-encoding"]?.includes("gzip") !== true) return false;

    const bytes = kept.get(name) ?? (await compress(name).catch(() => undefined));
    if (bytes === undefined) return false;

    kept.set(name, bytes);
    response.writeHead(200, {
      "Content-Type": type,
      "Content-Encoding": "gzip",
      "Content-Length": bytes.length,
    });

    response.end(bytes);
    return true;
  };
}
