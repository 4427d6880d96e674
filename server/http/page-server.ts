/**
 * Serves the built page to anybody. What the page should show, and relayed streams, need a token.
 * The user's files and the demo's actions need the owner's.
 */
import { createReadStream } from "node:fs";
import { readFile, readdir, stat } from "node:fs/promises";
import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { extname, join } from "node:path";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import sirv from "sirv";
import {
  FACTS_QUERY,
  type PassedStream,
  type Result,
  type ServerFacts,
  fail,
  ok,
} from "#viewer/core/base/index.ts";
import { type AccessGuard, NEEDS_TOKEN, checkAccess, checkHostAndOrigin } from "./access-guard.ts";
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
import { type PlainResponse, refuseHandshake, sendPlainResponse } from "./plain-response.ts";

interface PageServer {
  readonly port: number;
  readonly close: () => Promise<void>;
}

/** The streams that the page can get from this server, if it can't connect to their exporters. */
export interface PassedStreams {
  /** One for each exporter, in the order of the page's facts. */
  readonly streams: readonly PassedStream[];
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
  /** What to show, for a page that was reached under that host name. */
  readonly factsFor: (host: string) => ServerFacts;
  /** The hosts at which other machines reach this server now. */
  readonly outerHosts?: () => readonly string[];
  /** Origins that may embed the page in a frame; none by default. */
  readonly embedFrom?: readonly string[];
  /** Further files to serve: a map from URL path to file path. */
  readonly files?: ReadonlyMap<string, string>;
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
/** The page's address with the end of the sentence that it was copied from. */
const PUNCTUATION_PATH = /^\/(?:[.,;:)\]]|%3E|%5D|%7D)+$/i;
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

  const { audience, passed } = options;
  const answerPrivate = createPrivateHandler(options);

  const respond: RequestListener = (request, response) => {
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    const access = checkHostAndOrigin(request, guard);
    if (!access.ok) return sendPlainResponse(response, access.error);

    const isAuthorized = guard.isAuthorized(request.url, request.headers);
    if (isAuthorized && answerPrivate(request, response, access.value.host)) return undefined;

    // All but the owner get the same answer for every path, so that it reveals no file's name.
    const isOwner = guard.isOwner(request.url, request.headers);
    const refuse = (refusal: PlainResponse): void =>
      sendPlainResponse(response, isOwner ? refusal : NEEDS_TOKEN);
    if (!isReading(request)) return refuse(METHOD_NOT_ALLOWED);
    if (asksForFacts(request)) return refuse(NEEDS_TOKEN);

    const path = pathOf(request);
    if (isIndex(path)) {
      // Browsers ask for HTML by name, unlike a program that only checks the port.
      if (request.headers.accept?.includes("text/html") === true) audience?.onPageRequested();
      return void sendIndex(request, response, folder, embedFrom);
    }

    if (PUNCTUATION_PATH.test(path)) return sendPlainResponse(response, TO_PAGE);
    if (!PLAIN_PATH.test(path)) return refuse(NOT_FOUND);
    return void sendBuilt(request, response, () => refuse(NOT_FOUND));
  };

  const sendBuilt = async (
    request: IncomingMessage,
    response: ServerResponse,
    onMissing: () => void,
  ): Promise<void> => {
    const path = pathOf(request);
    response.setHeader("Cache-Control", cacheControl(path));
    if (READING_WORKER.path.test(path)) {
      response.setHeader("Content-Security-Policy", READING_WORKER.policy);
    }
    if (path.endsWith(".ndjson")) response.setHeader("Content-Type", "application/x-ndjson");

    const isSent =
      path.startsWith(HASHED) && (await sendGzipped(path.slice(HASHED.length), request, response));
    if (isSent || response.destroyed) return;
    protectFileServer(request, response);
    serveFile(request, response, onMissing);
  };

  // A command that was given an outdated link gets here, and should learn that its token is wrong.
  const refuseStream: UpgradeHandler = (request, socket) => {
    const access = checkAccess(request, guard);
    refuseHandshake(socket, access.ok ? NOT_FOUND : access.error);
  };

  const server = createLimitedServer(limits, respond, passed?.upgrade ?? refuseStream);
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

/** Returns false, having sent nothing, if the request is for none of its paths. */
type PrivateHandler = (request: IncomingMessage, response: ServerResponse, host: string) => boolean;

/** Answers all that needs a token. */
function createPrivateHandler(options: PageServerOptions): PrivateHandler {
  const { guard, audience, passed, demo, files, outerHosts } = options;
  const answerDemo = demo && createDemoHandler(demo);

  const factsFor = (request: IncomingMessage, host: string): ServerFacts => ({
    ...options.factsFor(host),
    needsToken: guard.token !== undefined,
    viewerToken: guard.viewerToken,
    pages: (outerHosts?.() ?? []).map((name) => `http://${name}:${request.socket.localPort}/`),
    through: passed?.streams,
    demo: demo && isFromThisMachine(request, host) ? DEMO_PATH : undefined,
    shown: audience && SHOWN_PATH,
  });

  return (request, response, host) => {
    const path = pathOf(request);
    const isPost = request.method === "POST";
    const isOwner = guard.isOwner(request.url, request.headers);
    const file = isOwner ? files?.get(path) : undefined;

    if (audience && isPost && path === `/${SHOWN_PATH}`) {
      audience.onPageShown();
      response.writeHead(204).end();
    } else if (answerDemo && isOwner && path.startsWith(DEMO_PATH)) {
      answerDemo(request, response, host);
    } else if (isPost && passed?.streams.some((stream) => path === `/${stream.path}`) === true) {
      void passed.answer(request, response);
    } else if (isReading(request) && asksForFacts(request)) {
      response.writeHead(200, { "Content-Type": "application/json", "Cache-Control": "no-store" });
      const facts = factsFor(request, host);
      response.end(JSON.stringify(isOwner ? facts : factsForViewer(facts)));
    } else if (isReading(request) && file !== undefined) {
      void sendFile(response, file);
    } else {
      return false;
    }

    return true;
  };
}

/** Leaves out what only the owner can open, so that a viewer's page doesn't offer it. */
function factsForViewer(facts: ServerFacts): ServerFacts {
  return { ...facts, log: undefined, query: undefined, demo: undefined };
}

function pathOf({ url = "" }: IncomingMessage): string {
  return url.split(/[?#]/, 1)[0] ?? "";
}

function isIndex(path: string): boolean {
  return path === "/" || path === "/index.html";
}

function isReading({ method }: IncomingMessage): boolean {
  return method === "GET" || method === "HEAD";
}

function asksForFacts(request: IncomingMessage): boolean {
  const path = pathOf(request);
  return isIndex(path) && request.url === path + FACTS_QUERY;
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
const TO_PAGE: PlainResponse = {
  status: 302,
  sentence: "The page is at /.",
  headers: { Location: "./" },
};
const NOT_BUILT: PlainResponse = {
  status: 503,
  sentence: "The page is not there. Build it again: npm run build.",
};

function cacheControl(path: string): string {
  return path.startsWith(HASHED) ? `public, max-age=${YEAR_S}, immutable` : "no-cache";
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
  embedFrom: readonly string[],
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
    response.end(indexPage(html, { embedFrom, fetchSite }));
  } catch {
    sendPlainResponse(response, NOT_BUILT);
  }
}

// Adds to the head of index.html what the page must know before it has the token.

interface IndexPageFacts {
  /** The browser's `Sec-Fetch-Site` header, which tells whether another site opened the page. */
  readonly fetchSite: string | undefined;
  /** Origins that may embed the page and receive its messages. A header names them anyway. */
  readonly embedFrom?: readonly string[];
}

const SITES: ReadonlySet<string> = new Set(["none", "same-origin", "same-site", "cross-site"]);

export function indexPage(html: string, { fetchSite, embedFrom = [] }: IndexPageFacts): string {
  const metas = [meta("raftglass-server", "command")];
  if (fetchSite !== undefined && SITES.has(fetchSite)) {
    metas.push(meta("raftglass-opened", fetchSite));
  }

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
