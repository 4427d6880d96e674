/**
 * Builds the page as a single HTML file that needs no server: a replay of a recording, the whole
 * classroom, or an exporter's page. `STARTER_SCRIPT` turns the embedded scripts into modules. The
 * build runs this code in Node too, so only `readPageFile` may use the DOM.
 */
import { MODULE_PREFIX, STARTER_SCRIPT } from "./page-starter.ts";

const TEXT_LIMIT = 64_000_000;
const FILE_LIST = "files.json";
const LICENSES = "licenses.md";
/**
 * Scripts that are never put into the file: the file-reading worker and two decompressors.
 * Without the worker, the page reads files on its main thread.
 */
const NEVER_SAVED = /^assets\/(?:reading-worker|decode-(?:xz|zstd))-/;
/** Scripts that a replay file leaves out, unless one of its other scripts imports them. */
const NOT_REPLAYED =
  /^assets\/(?:open-)?(?:worker|lesson|simulation|playground|exercise|operator|class|own)/i;
/** The recorded lecture. Only the classroom has it: a daemon's page would make every visit wait. */
const LECTURE = /^assets\/pfsd-lecture-/;

/** What to do if the app doesn't start. A phone's preview of a file runs no scripts. */
const ADVICE = {
  file: "Open this file in a browser on a computer, or put it on a website, such as the course's.",
  served: "Check that the server can be reached, and reload.",
};

export const CLASSROOM_FILE = "raftglass-classroom.html";

export interface ReplayRecording {
  readonly title: string;
  readonly text: string;
  /** The query of a link to the step of slow motion at which the file opens. */
  readonly query?: string;
}

/** Returns the text of one of the page's files. An error's message is worded for the viewer. */
export type LoadPageFile = (path: string) => Promise<string>;

interface PageContent {
  readonly title: string;
  readonly hasSimulation: boolean;
  readonly hasLecture?: boolean;
  readonly mayConnect?: boolean;
  /** The HTML of the element that tells the page what to open at its start. */
  readonly opens: string;
}

export async function createReplayPage(
  { title, text, query = "" }: ReplayRecording,
  load: LoadPageFile,
): Promise<Blob> {
  if (text.length > TEXT_LIMIT) {
    throw new Error(`The recording has more than ${TEXT_LIMIT / 1e6} million characters.`);
  }
  const attributes = `type="application/x-ndjson" data-title="${escapeHtml(title)}"`;
  const place = query === "" ? "" : ` data-query="${escapeHtml(query)}"`;
  const opens = `<script ${attributes}${place}>${escapeScriptText(text)}</script>`;
  return createPage({ title, hasSimulation: false, opens }, load);
}

/**
 * Builds the classroom file. `place` is the query and hash at which it opens; if that is empty, it
 * opens the playground.
 */
export function createClassroomPage(place: string, load: LoadPageFile): Promise<Blob> {
  const opens = `<meta name="raftglass-classroom" content="${escapeHtml(place)}" />`;
  return createPage({ title: "Learn Raft", hasSimulation: true, hasLecture: true, opens }, load);
}

/**
 * Builds the page that a daemon serves. It is a single file, so that all its parts keep working
 * when that daemon dies.
 */
export function createExporterPage(load: LoadPageFile): Promise<Blob> {
  return createPage({ title: "Cluster", hasSimulation: true, mayConnect: true, opens: "" }, load);
}

async function createPage(content: PageContent, load: LoadPageFile): Promise<Blob> {
  const { title, hasSimulation, hasLecture = false, mayConnect = false, opens } = content;
  const { files } = JSON.parse(await load(FILE_LIST)) as { readonly files: readonly string[] };
  const wanted = files.filter(
    (path) =>
      !NEVER_SAVED.test(path) &&
      (hasSimulation || !NOT_REPLAYED.test(path)) &&
      (hasLecture || !LECTURE.test(path)),
  );
  const scripts = await scriptsOf(wanted, load);
  const entry = [...scripts.keys()].find(isFirstLoaded);

  // The features' sheet comes last, as it does in the served page.
  const sheets = files
    .filter((path) => path.endsWith(".css"))
    .toSorted((a, b) => Number(isFirstLoaded(b)) - Number(isFirstLoaded(a)));
  if (entry === undefined || sheets.length === 0) throw new Error("The page's list is broken.");

  const nonce = btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(18))));
  const policy =
    `default-src 'none'; script-src 'nonce-${nonce}' blob: data:; style-src 'nonce-${nonce}'; ` +
    (mayConnect ? "connect-src ws: wss: http: https:; " : "") +
    "worker-src data:; img-src data:; base-uri 'none'; form-action 'none'";

  const licenses = escapeScriptText(await load(LICENSES));
  const styleOf = async (path: string): Promise<string> =>
    `<style nonce="${nonce}" data-file="${path}">${await load(path)}</style>`;

  const html = [
    '<!doctype html><html lang="en"><head><meta charset="utf-8" />',
    `<meta http-equiv="Content-Security-Policy" content="${policy}" />`,
    '<meta name="viewport" content="width=device-width, initial-scale=1" />',
    '<meta name="color-scheme" content="light dark" />',
    `<title>${escapeHtml(title)} · Raftglass</title><link rel="icon" href="data:," />`,
    ...(await Promise.all(sheets.map(styleOf))),
    `</head><body><div id="app">${notStarted(mayConnect)}</div>`,
    opens,
    `<script type="text/plain" data-file="${LICENSES}">${licenses}</script>`,
    ...[...scripts].map(([path, code]) => storedScript(path, renameImports(code))),
    `<script nonce="${nonce}" data-entry="${entry.replace("assets/", MODULE_PREFIX)}">${STARTER_SCRIPT}`,
    "</script></body></html>\n",
  ];

  return new Blob([html.join("\n")], { type: "text/html" });
}

/** The HTML that stands until the app has rendered something. index.html has its own. */
function notStarted(isServed: boolean): string {
  const advice = isServed ? ADVICE.served : ADVICE.file;
  const remedy = isServed ? "Allow it for this page, and reload." : advice;
  return (
    `<div class="not-started"><noscript><p>Raftglass needs JavaScript. ${remedy}</p></noscript>` +
    `<span>Loading…</span><p>The page's script has not started yet. ${advice} ` +
    "The page needs at least Safari 16.4 or Chrome 111, or a current Firefox.</p></div>"
  );
}

function isFirstLoaded(path: string): boolean {
  return path.startsWith("assets/index-");
}

/**
 * Reads one of the files embedded in a single-file page, so that such a page can save another.
 * Undefined if the page doesn't hold that file.
 */
export function readPageFile(page: ParentNode, path: string): string | undefined {
  const stored = [...page.querySelectorAll<HTMLElement>("script[data-file], style[data-file]")];
  if (stored.length === 0) return undefined;
  const files = stored.map(({ dataset }) => dataset["file"]);
  if (path === FILE_LIST) return JSON.stringify({ files });
  const text = stored[files.indexOf(path)]?.textContent;
  return text !== undefined && path.endsWith(".js") ? (JSON.parse(text) as string) : text;
}

/**
 * Returns a script element that holds a module's code as JSON. It is pure ASCII, so that the code
 * survives on a site that declares another encoding.
 */
function storedScript(path: string, code: string): string {
  const text = escapeScriptText(JSON.stringify(code)).replaceAll(
    /[^ -~]/g,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return `<script type="application/json" data-file="${path}">${text}</script>`;
}

/** Loads the scripts among `files`, and everything that they import statically. */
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

/**
 * Replaces the relative paths of imports and workers with names from the import map. Modules run
 * from blob URLs, against which relative paths can't be resolved. It also empties the lists of
 * style sheets that Vite loads before an import, because the file holds them all.
 */
function renameImports(code: string): string {
  return code
    .replaceAll(/__vite__mapDeps\(\[[\d,]+\]\)/g, "[]")
    .replaceAll(/(["'`])\.\/([\w.-]+\.js)\1/g, `$1${MODULE_PREFIX}$2$1`)
    .replaceAll(
      /new URL\((["'`])([\w.-]+\.js)\1,\s*import\.meta\.url\)\.href/g,
      `import.meta.resolve("${MODULE_PREFIX}$2")`,
    );
}

export function escapeHtml(text: string): string {
  return text.replaceAll(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

/**
 * Escapes `<`, so that JSON can't close its script element. In JSON, `<` occurs only inside
 * strings, where the escape means the same.
 */
function escapeScriptText(text: string): string {
  return text.replaceAll("<", "\\u003c");
}
