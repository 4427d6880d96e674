/** The script `sw.js`: caches the page's files, listed by tools/offline-files.ts. */

/** Paths in the page's folder, each with the SHA-256 of its content in Base64. */
declare const FILES: Readonly<Record<string, string>>;
/** Differs for each build. */
declare const VERSION: string;

/** The types of service workers, which the compiler can't have beside those of pages. */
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
/** What the server writes into the page is valid for one visit only. */
const WRITTEN_IN = /<meta name="raftglass-[a-z-]+" content="[^"]*" \/>/g;

worker.addEventListener("install", (event) => event.waitUntil(cacheAllFiles()));
worker.addEventListener("activate", (event) => event.waitUntil(deleteOldCaches()));
worker.addEventListener("fetch", (event) => {
  const { request } = event;
  const url = new URL(request.url);
  // Only files of this page are served from the cache. WebSockets never come here.
  if (request.method !== "GET" || url.origin !== folder.origin) return;
  if (!url.pathname.startsWith(folder.pathname)) return;
  const path = url.pathname.slice(folder.pathname.length) || INDEX;
  if (!Object.hasOwn(FILES, path)) return;
  if (path.startsWith(HASHED)) event.respondWith(cacheFirst(request, path));
  else event.respondWith(networkFirst(request, path));
});

/** Caches all files of one build or none: a file of another build has another hash. */
async function cacheAllFiles(): Promise<void> {
  const cache = await caches.open(CACHE);
  // One at a time, with pauses: without them the live picture comes late for a second.
  for (const [path, hash] of Object.entries(FILES)) {
    await cacheFile(cache, path, hash);
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
}

async function cacheFile(cache: Cache, path: string, hash: string): Promise<void> {
  const url = new URL(path, folder);
  const response = await fetch(url, { cache: "no-cache" });
  if (!response.ok) throw new Error(`${path}: HTTP ${response.status}`);
  const body =
    path === INDEX
      ? new TextEncoder().encode((await response.text()).replace(WRITTEN_IN, ""))
      : new Uint8Array(await response.arrayBuffer());
  if ((await hashOf(body)) !== hash) throw new Error(`${path} is of another build.`);
  const headers = new Headers(response.headers);
  // The body is already decoded.
  headers.delete("Content-Encoding");
  headers.delete("Content-Length");
  await cache.put(url, new Response(body, { headers }));
}

async function hashOf(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return btoa(String.fromCharCode(...hash));
}

/** No page uses the previous build any more. */
async function deleteOldCaches(): Promise<void> {
  const names = await caches.keys();
  const old = names.filter((name) => name.startsWith(OURS) && name !== CACHE);
  await Promise.all(old.map((name) => caches.delete(name)));
  await worker.clients.claim();
}

/** Does not open the cache, which would create it again, empty, after it was deleted. */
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
  // A proxy whose server has stopped answers with 502 or the like.
  const hasAnswered = answer !== undefined && answer.status < FIRST_SERVER_ERROR;
  return hasAnswered ? answer : ((await cachedFile(path)) ?? asked);
}
