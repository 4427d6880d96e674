/**
 * Builds one HTML file with the page in it, which needs no server: a recording that replays, the
 * whole classroom, or the page of an exporter. Each script is a data: module in an import map.
 * The build calls this too, so only `readPageFile` may use the page.
 */

const TEXT_LIMIT = 64_000_000;
const FILE_LIST = "files.json";
const LICENSES = "licenses.md";
const PREFIX = "raftglass/";
/** The page works without these: it reads files and keeps time by itself. */
const NEVER_SAVED = /^assets\/(?:(?:reading|interval)-worker|decode-(?:xz|zstd)|offline)-/;
/** Left out of a replay, unless another of its scripts imports them. */
const NOT_REPLAYED =
  /^assets\/(?:open-)?(?:worker|lesson|embed|simulation|playground|exercise|operator|class|own)/i;

export const CLASSROOM_FILE = "raftglass-classroom.html";

export interface ReplayRecording {
  readonly title: string;
  readonly text: string;
}

/** Returns the text of one of the page's files. Rejects with a sentence. */
export type LoadPageFile = (path: string) => Promise<string>;

interface PageContent {
  readonly title: string;
  readonly hasSimulation: boolean;
  readonly mayConnect?: boolean;
  /** HTML: the element that says what the page opens. */
  readonly opens: string;
}

export async function createReplayPage(
  { title, text }: ReplayRecording,
  load: LoadPageFile,
): Promise<Blob> {
  if (text.length > TEXT_LIMIT) {
    throw new Error(`The recording has more than ${TEXT_LIMIT / 1e6} million characters.`);
  }
  const attributes = `type="application/x-ndjson" data-title="${escapeHtml(title)}"`;
  const opens = `<script ${attributes}>${escapeScriptText(text)}</script>`;
  return createPage({ title, hasSimulation: false, opens }, load);
}

/** `place`: the query and hash at which it opens; with neither, it opens the playground. */
export function createClassroomPage(place: string, load: LoadPageFile): Promise<Blob> {
  const opens = `<meta name="raftglass-classroom" content="${escapeHtml(place)}" />`;
  return createPage({ title: "Learn Raft", hasSimulation: true, opens }, load);
}

/** A daemon serves this page, which must keep all its parts when that daemon dies. */
export function createExporterPage(load: LoadPageFile): Promise<Blob> {
  return createPage({ title: "Cluster", hasSimulation: true, mayConnect: true, opens: "" }, load);
}

async function createPage(content: PageContent, load: LoadPageFile): Promise<Blob> {
  const { title, hasSimulation, mayConnect = false, opens } = content;
  const { files } = JSON.parse(await load(FILE_LIST)) as { readonly files: readonly string[] };
  const wanted = files.filter(
    (path) => !NEVER_SAVED.test(path) && (hasSimulation || !NOT_REPLAYED.test(path)),
  );
  const scripts = await scriptsOf(wanted, load);
  const entry = [...scripts.keys()].find((path) => path.startsWith("assets/index-"));
  const style = files.find((path) => path.endsWith(".css"));
  if (entry === undefined || style === undefined) throw new Error("The page's list is broken.");
  const imports: Record<string, string> = {};
  for (const [path, code] of scripts) {
    imports[nameOf(path)] = `data:text/javascript;base64,${base64(renameImports(code))}`;
  }
  const nonce = base64(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(18))));
  const policy =
    `default-src 'none'; script-src 'nonce-${nonce}' data:; style-src 'nonce-${nonce}'; ` +
    (mayConnect ? "connect-src ws: wss: http: https:; " : "") +
    "worker-src data:; img-src data:; base-uri 'none'; form-action 'none'";
  const licenses = escapeScriptText(await load(LICENSES));
  const html = [
    '<!doctype html><html lang="en"><head><meta charset="utf-8" />',
    `<meta http-equiv="Content-Security-Policy" content="${policy}" />`,
    '<meta name="viewport" content="width=device-width, initial-scale=1" />',
    '<meta name="color-scheme" content="light dark" />',
    `<title>${escapeHtml(title)} · Raftglass</title><link rel="icon" href="data:," />`,
    `<style nonce="${nonce}" data-file="${style}">${await load(style)}</style>`,
    `<script nonce="${nonce}" type="importmap">${JSON.stringify({ imports })}</script>`,
    '</head><body><div id="app"></div>',
    opens,
    `<script type="text/plain" data-file="${LICENSES}">${licenses}</script>`,
    `<script nonce="${nonce}" type="module">import "${nameOf(entry)}";`,
    "</script></body></html>\n",
  ];
  return new Blob([html.join("\n")], { type: "text/html" });
}

/** Reads a file back from a page that was built here, so that such a page can save another. */
export function readPageFile(page: ParentNode, path: string): string | undefined {
  const map = page.querySelector("script[type=importmap]")?.textContent;
  if (map === undefined) return undefined;
  const { imports } = JSON.parse(map) as { readonly imports: Readonly<Record<string, string>> };
  const others = [...page.querySelectorAll<HTMLElement>("[data-file]")];
  if (path === FILE_LIST) {
    const scripts = Object.keys(imports).map((name) => name.replace(PREFIX, "assets/"));
    return JSON.stringify({ files: [...scripts, ...others.map(({ dataset }) => dataset["file"])] });
  }
  const script = imports[nameOf(path)]?.split(",")[1];
  if (script !== undefined) {
    return new TextDecoder().decode(Uint8Array.from(atob(script), (sign) => sign.charCodeAt(0)));
  }
  return others.find(({ dataset }) => dataset["file"] === path)?.textContent;
}

function nameOf(path: string): string {
  return path.replace("assets/", PREFIX);
}

/** The scripts among the files, and everything that they import statically. */
async function scriptsOf(
  files: readonly string[],
  load: LoadPageFile,
): Promise<ReadonlyMap<string, string>> {
  const waiting = files.filter((path) => path.startsWith("assets/") && path.endsWith(".js"));
  const found = new Map<string, string>();
  for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
    if (found.has(path)) continue;
    const code = await load(path);
    found.set(path, code);
    for (const [, name] of code.matchAll(/(?:from|import)\s*"(?:\.|raftglass)\/([\w.-]+\.js)"/g)) {
      waiting.push(`assets/${name}`);
    }
  }
  return found;
}

/** Imports and workers use names of the import map, because a data: module has no folder. */
function renameImports(code: string): string {
  return code
    .replaceAll(/(["'`])\.\/([\w.-]+\.js)\1/g, `$1${PREFIX}$2$1`)
    .replaceAll(
      /new URL\((["'`])([\w.-]+\.js)\1,\s*import\.meta\.url\)\.href/g,
      `import.meta.resolve("${PREFIX}$2")`,
    );
}

function base64(text: string): string {
  const bytes = new TextEncoder().encode(text);
  const parts: string[] = [];
  for (let at = 0; at < bytes.length; at += 8_192) {
    parts.push(String.fromCharCode(...bytes.subarray(at, at + 8_192)));
  }
  return btoa(parts.join(""));
}

export function escapeHtml(text: string): string {
  return text.replaceAll(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

/** Keeps the recording from ending its script element: `<` occurs only inside JSON strings. */
function escapeScriptText(text: string): string {
  return text.replaceAll("<", "\\u003c");
}
