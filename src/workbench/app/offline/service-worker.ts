/** The service worker, `sw.js`. It caches the page's files, which tools/offline-files.ts lists. */

/** Paths in the page's folder, each with the SHA-256 of its content in Base64. */
declare const FILES: Readonly<Record<string, string>>;
/** An id that differs for each build, and names that build's cache. */
declare const VERSION: string;

/**
 * The service worker's types are declared here, because TypeScript can't load its own definitions
 * together with those of the DOM.
 */
interface Extendable extends Event {
  waitUntil(work: Promise<unknown>): void;
}
interface Fetching extends Event {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}
interface WorkerScope {
  readonly registration: { readonly scope: string };
  readonly clients: { claim(): Promise<void> };
  addEventListener(type: "install" | "activate", listener: (event: Extendable) => void): void;
  addEventListener(type: "fetch", listener: (event: Fetching) => void): void;
}

const worker = globalThis as unknown as WorkerScope;
const folder = new URL(worker.registration.scope);
/** Prefix of this page's caches: several pages may share an origin. */
const OURS = `raftglass ${folder.pathname} `;
const CACHE = `${OURS}${VERSION}`;
const INDEX = "index.html";
/** After this time without a response, the cached page is shown. */
const SERVER_TIMEOUT_MS = 5_000;
const FIRST_SERVER_ERROR = 500;
/** The pause after each cached file, which leaves the processor to the page. */
const PAUSE_MS = 50;
const HASHED = "assets/";
/**
 * Matches the meta tags that the server adds to the page. They are valid for one visit only, so
 * they are removed before caching.
 */
const WRITTEN_IN = /<meta name="raftglass-[a-z-]+" content="[^"]*" \/>/g;
/** The cached page remembers only that a command has served it, and says that it is the copy. */
const OF_COMMAND = '<meta name="raftglass-server" content="command" />';
const COPY_OF_COMMAND = '<meta name="raftglass-copy" content="command" />';
/** With this query the page asks its server what to show, which no cache can answer. */
const FACTS_QUERY = "?facts";

worker.addEventListener("install", (event) => event.waitUntil(cacheAllFiles()));
worker.addEventListener("activate", (event) => event.waitUntil(deleteOldCaches()));
worker.addEventListener("fetch", (event) => {
  const { request } = event;
  const url = new URL(request.url);

  // Only files of this page are served from the cache. WebSockets never come here.
  if (request.method !== "GET" || url.origin !== folder.origin) return;
  if (!url.pathname.startsWith(folder.pathname) || url.search === FACTS_QUERY) return;

  const path = url.pathname.slice(folder.pathname.length) || INDEX;
  if (!Object.hasOwn(FILES, path)) return;

  if (path.startsWith(HASHED)) {
    event.respondWith(cacheFirst(request, path));
  } else {
    event.respondWith(networkFirst(request, path));
  }
});

/** Caches all files of one build or none: a file of another build has another hash. */
async function cacheAllFiles(): Promise<void> {
  const cache = await caches.open(CACHE);
  // Fetch one file at a time, with pauses. Otherwise the live graph lags for a second.
  for (const [path, hash] of Object.entries(FILES)) {
    await cacheFile(cache, path, hash);
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
}

async function cacheFile(cache: Cache, path: string, hash: string): Promise<void> {
  const url = new URL(path, folder);
  const response = await fetch(url, { cache: "no-cache" });
  if (!response.ok) throw new Error(`${path}: HTTP ${response.status}`);

  const html = path === INDEX ? await response.text() : undefined;
  const built =
    html === undefined
      ? new Uint8Array(await response.arrayBuffer())
      : new TextEncoder().encode(html.replace(WRITTEN_IN, ""));
  if ((await hashOf(built)) !== hash) throw new Error(`${path} is of another build.`);

  const body = html?.replace(WRITTEN_IN, (tag) => (tag === OF_COMMAND ? COPY_OF_COMMAND : ""));

  const headers = new Headers(response.headers);
  // The body is already decompressed, so these two headers no longer apply.
  headers.delete("Content-Encoding");
  headers.delete("Content-Length");
  await cache.put(url, new Response(body ?? built, { headers }));
}

async function hashOf(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return btoa(String.fromCharCode(...hash));
}

/** Deletes the caches of earlier builds. It runs on activation, when no page uses them any more. */
async function deleteOldCaches(): Promise<void> {
  const names = await caches.keys();
  const old = names.filter((name) => name.startsWith(OURS) && name !== CACHE);
  await Promise.all(old.map((name) => caches.delete(name)));
  await worker.clients.claim();
}

/** Looks a file up in the cache. It avoids `caches.open`, which would recreate a deleted cache. */
function cachedFile(path: string): Promise<Response | undefined> {
  return caches.match(new URL(path, folder), { cacheName: CACHE });
}

async function cacheFirst(request: Request, path: string): Promise<Response> {
  return (await cachedFile(path)) ?? fetch(request);
}

async function networkFirst(request: Request, path: string): Promise<Response> {
  const asked = fetch(request);
  const late = new Promise<undefined>((resolve) => {
    setTimeout(() => resolve(undefined), SERVER_TIMEOUT_MS);
  });
  const answer = await Promise.race([asked.catch(() => undefined), late]);
  // Treat a 5xx status as no answer: a proxy sends 502 or the like if its server has stopped.
  const hasAnswered = answer !== undefined && answer.status < FIRST_SERVER_ERROR;
  return hasAnswered ? answer : ((await cachedFile(path)) ?? asked);
}
