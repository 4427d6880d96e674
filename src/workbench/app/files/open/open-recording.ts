/** Opens recordings from a file, a text, a URL, a link that holds one, or the page's sample. */
import { isPlainRecording, openPlainRecording } from "#workbench/core/inputs/index.ts";
import { readRecordingLine } from "#workbench/core/stream/recording/index.ts";
import { readAddress } from "../../browser/index.ts";
import { isServedFile } from "../../sources/index.ts";
import type { OpenedFile, AppStore } from "../../store/index.ts";
import { fetchRecording, parseRecordingUrl, titleOfUrl } from "./fetch-recording.ts";
import { inflateLink } from "./recording-in-link.ts";
import {
  type RecordingInput,
  type RecordingPlayerDeps,
  createRecordingPlayer,
  inputFromText,
} from "./player.ts";
import { startLoading } from "./loading-progress.ts";
import { EntryReader } from "../reading/entry-reader.ts";
import { StoredRecording } from "../reading/stored-recordings.ts";

/**
 * The sample recording. It plays from after the first election, so that new viewers see a working
 * cluster.
 */
const SAMPLE = { title: "five nodes, three crashes", start: 7_000 };
const SAMPLE_FILE = "recordings/five-nodes-three-crashes.ndjson";

export interface FileOpenerDeps extends Pick<RecordingPlayerDeps, "store" | "environment"> {
  readonly play: (title: string, input: RecordingInput) => Promise<void>;
  /** False once the viewer has opened something else. */
  readonly isWanted: () => boolean;
}

/** Opens files of any kind together. If that fails, `AppState.errorMessage` says why. */
type OpenFiles = (
  deps: FileOpenerDeps,
  title: string,
  files: readonly OpenedFile[],
) => Promise<void>;

type DataOpenerDeps = FileOpenerDeps & { readonly openFiles: OpenFiles };

export interface RecordingOpenerDeps extends RecordingPlayerDeps {
  readonly openFiles: OpenFiles;
  readonly visit: { readonly approvedUrl: string | undefined };
  readonly fetchSample?: (() => Promise<string>) | undefined;
  showInAddress(url: undefined): void;
  rememberApproved(url: string): void;
}

/** The files that somebody chose, or a text. */
type OpenedData = string | Blob | readonly OpenedFile[];

/**
 * The ways to open a recording. After a failure the current source stays open, and
 * `AppState.errorMessage` says why.
 */
export interface RecordingOpener {
  /** Opens a text or files of any kind. Several files are opened together, as one source. */
  openFile(title: string, data: OpenedData): Promise<void>;
  openSample(): Promise<void>;
  /** Opens the recording in an address of this page: `?recording=` or `#recording=`. */
  openAddress(href: string): Promise<void>;
  openApproved(url: string): Promise<void>;
}

export function createRecordingOpener(deps: RecordingOpenerDeps): RecordingOpener {
  const { store, environment, openFiles } = deps;
  const { showError } = store.getState();
  const play = createRecordingPlayer(deps);

  /** Plays a recording that didn't come from the page's URL, and clears the URL's old source. */
  const playFrom = async (title: string, input: RecordingInput, start?: number): Promise<void> => {
    if (await play(title, input, start)) deps.showInAddress(undefined);
  };

  const addressDeps = (): DataOpenerDeps => ({
    openFiles,
    store,
    environment,
    play: async (title, input) => {
      await play(title, input);
    },
    isWanted: wantedCheck(store),
  });

  return {
    async openFile(title, opened) {
      const files = fileNamesIn(opened);
      const playOwn: FileOpenerDeps["play"] = (named, input) =>
        playFrom(named, { ...input, ...(files && { files }) });

      await openData(
        { store, environment, openFiles, play: playOwn, isWanted: wantedCheck(store) },
        title,
        opened,
      );
    },
    async openSample() {
      const isWanted = wantedCheck(store);
      const text = await (deps.fetchSample ?? fetchSample)().catch(() => undefined);
      if (text === undefined) {
        if (isWanted()) showError("The sample can't be loaded from the page's server.");
        return;
      }
      await playFrom(SAMPLE.title, inputFromText(text, isWanted), SAMPLE.start);
    },
    async openAddress(href) {
      const { compressedRecording, recordings } = readAddress(href);
      const isWanted = wantedCheck(store);
      if (compressedRecording !== undefined) {
        const read = await inflateLink(compressedRecording);
        if (!isWanted()) return;
        if (!read.ok) return showError(`The recording in the link ${read.error}`);
        return openData(addressDeps(), titleIn(read.value) ?? "a recording in a link", read.value);
      }

      const parsed = recordings.map((text) => parseRecordingUrl(text, document.baseURI));
      const wrong = parsed.find((url) => !url.ok);
      if (wrong !== undefined) return showError(`The address asks for a recording. ${wrong.error}`);

      const urls = parsed.flatMap((url) => (url.ok ? [url.value] : []));
      if (mayFetchUnasked(urls, deps.visit.approvedUrl)) {
        await openUrls(addressDeps(), urls);
      } else {
        store.getState().askToConfirm(textOf(urls));
      }
    },
    openApproved(text) {
      deps.rememberApproved(text);
      return openUrls(
        addressDeps(),
        text.split(" ").map((url) => new URL(url)),
      );
    },
  };
}

function fileNamesIn(data: OpenedData): readonly string[] | undefined {
  if (data instanceof File) return [data.name];
  return typeof data === "string" || data instanceof Blob
    ? undefined
    : data.map(({ name }) => name);
}

/** Joins the URLs with spaces, which a URL never contains. */
function textOf(urls: readonly URL[]): string {
  return urls.map(({ href }) => href).join(" ");
}

async function openData(deps: DataOpenerDeps, title: string, data: OpenedData): Promise<void> {
  // Play a plain recording directly: it needs neither the worker nor unpacking and converting.
  if (typeof data === "string" && isPlainRecording(data)) {
    return deps.play(title, inputFromText(data, deps.isWanted));
  }
  const given = typeof data === "string" ? new Blob([data]) : data;
  const files = given instanceof Blob ? [{ name: title, data: given }] : given;
  if (files.length > 0) await deps.openFiles(deps, title, files);
}

/** Returns a check that fails once the viewer has opened something else. */
function wantedCheck(store: AppStore): () => boolean {
  const name = store.getState().session?.name;
  return () => store.getState().session?.name === name;
}

async function fetchSample(): Promise<string> {
  const answer = await fetch(SAMPLE_FILE);
  if (!answer.ok) throw new Error(`HTTP ${answer.status}`);
  return answer.text();
}

/**
 * Whether the URLs may be fetched without asking the viewer: only if they are on the page's own
 * origin, or already approved. Any other server would learn of the visit, and may be inside the
 * viewer's private network.
 */
function mayFetchUnasked(urls: readonly URL[], approved: string | undefined): boolean {
  const { origin } = new URL(document.baseURI);
  return urls.every((url) => url.origin === origin) || textOf(urls) === approved;
}

function titleIn(text: string): string | undefined {
  const first = readRecordingLine(text.slice(0, Math.max(0, text.indexOf("\n"))));
  return first?.type === "header" ? first.header.title : undefined;
}

/**
 * Downloads and opens files. A single plain recording plays while it arrives; anything else opens
 * once it is complete.
 */
async function openUrls(deps: DataOpenerDeps, urls: readonly URL[]): Promise<void> {
  const { store, environment, play, isWanted } = deps;
  const titles = urls.map(titleOfUrl);
  const [first = ""] = titles;
  const title = urls.length > 1 ? `${first} and ${urls.length - 1} more` : first;
  const loading = startLoading(store, environment, title);
  const files: OpenedFile[] = [];
  for (const [at, url] of urls.entries()) {
    const read = await fetchRecording(
      url,
      document.baseURI,
      (href, answer) => void environment.probe(href, answer),
      loading.signal,
    );

    // Under /opened/ the command line serves all files of a folder, even those that it can't read.
    // Mark such a file as unreadable, and open the others.
    if (
      !read.ok &&
      read.error.isMissing === true &&
      urls.length > 1 &&
      isServedFile(url.href, document.baseURI)
    ) {
      files.push({ name: titles[at] ?? "", data: new Blob(), isUnreadable: true });
      continue;
    }

    if (!read.ok || !isWanted() || loading.signal.aborted) {
      const isUnwanted = loading.signal.aborted || !isWanted();
      loading.end();
      if (read.ok) {
        read.value.cancel();
      } else if (!isUnwanted) {
        store.getState().showError(read.error.sentence);
      }
      return;
    }

    const download = read.value;
    const bytes = download.pieces(loading.addBytes);
    if (urls.length === 1) loading.totalBytes = download.totalBytes;

    if (urls.length === 1 && isPlainRecording(await download.beginning())) {
      const stored = new StoredRecording(() => download.blob);
      const entries = new EntryReader(openPlainRecording(bytes), stored, () => download.cancel());
      return play(title, { entries, stored, loading, isWanted });
    }

    const isWhole = await readToEnd(bytes);
    if (!isWhole && !loading.signal.aborted) {
      store.getState().showError(`${titles[at] ?? ""} was not fully downloaded. Try again.`);
    }

    if (!isWhole || !isWanted()) return loading.end();
    files.push({ name: titles[at] ?? "", data: download.blob });
  }

  loading.end();
  await deps.openFiles(deps, title, files);
}

/** Consumes all bytes. Returns false if reading fails before the end. */
async function readToEnd(bytes: AsyncIterator<Uint8Array>): Promise<boolean> {
  try {
    while ((await bytes.next()).done !== true);
    return true;
  } catch {
    return false;
  }
}
