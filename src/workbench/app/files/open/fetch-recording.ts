/** Fetches a recording from a URL, and explains why that is impossible or failed. */
import { type Result, fail, ok, displayText } from "#viewer/core/base/index.ts";
import { fetchFromServer, isServedFile, isViewer } from "../../sources/index.ts";
import { isUrl } from "#viewer/app/socket/index.ts";

const URL_LENGTH = 2_000;
const STALL_MS = 20_000;
const BEGINNING_BYTES = 65_536;
const BLOB_BYTES = 4_000_000;
const UNAUTHORIZED = 401;
const NOT_FOUND = 404;

const VIEWERS_REFUSAL =
  "This link opens a log, but you have a live link, which only lets you watch. " +
  "Logs open only with the link that Raftglass printed in its terminal.";
const TOKEN_REFUSAL =
  "The server has restarted with another token. Open the link that Raftglass printed last.";

/** Checks the URL of a recording, which may be relative to `page`. The error is a full sentence. */
export function parseRecordingUrl(text: string, page: string): Result<URL, string> {
  const displayUrl = displayText(text, 80);
  if (text.length > URL_LENGTH) {
    return fail(`The address of the recording is longer than ${URL_LENGTH} characters.`);
  }

  const url = isUrl(text, page) ? new URL(text, page) : undefined;
  if (url === undefined) return fail(`“${displayUrl}” is not a valid address.`);

  if (url.protocol === "file:") {
    return fail(`A page can't read the file ${displayUrl} by itself. Drop it on the page.`);
  }

  if (url.protocol !== "http:" && url.protocol !== "https:") {
    return fail(`“${displayUrl}” can't be fetched: only http:// and https:// can.`);
  }

  if (url.username !== "" || url.password !== "") {
    return fail("The address of a recording can't carry a user name or password.");
  }

  if (url.protocol === "http:" && new URL(page).protocol === "https:" && !isThisMachine(url)) {
    return fail(
      `This page was loaded over https, so the browser refuses to fetch ${displayUrl}. ` +
        "Download the file and drop it here.",
    );
  }

  url.hash = "";
  return ok(url);
}

function isThisMachine({ hostname }: URL): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
}

export function titleOfUrl({ pathname, host }: URL): string {
  const last = pathname.split("/").findLast((part) => part !== "") ?? host;
  try {
    return decodeURIComponent(last);
  } catch {
    return last;
  }
}

type WaitLimit = <T>(wait: () => Promise<T>) => Promise<T>;
type HttpProbe = (url: string, answer: (answered: boolean) => void) => void;

interface FetchFailure {
  readonly sentence: string;
  /** The server has answered that it has no such file. */
  readonly isMissing?: boolean;
}

/** Starts downloading a recording; `signal` cancels the request. */
export async function fetchRecording(
  url: URL,
  page: string,
  probe: HttpProbe,
  signal: AbortSignal,
): Promise<Result<Download, FetchFailure>> {
  const displayUrl = displayText(url.href, 200);
  const control = new AbortController();
  signal.addEventListener("abort", () => control.abort());
  const isServed = isServedFile(url.href, page);
  const request = isServed ? fetchFromServer : fetch;
  // The page's own server is known to have the file, so it gets as long as the viewer waits.
  const limit: WaitLimit = (wait) => (isServed ? wait() : withStallLimit(control, wait));

  try {
    const answer = await limit(() =>
      request(url, {
        // Only this page's own site gets its login, and nobody gets the page's address.
        credentials: "same-origin",
        referrerPolicy: "no-referrer",
        signal: control.signal,
      }),
    );
    if (!answer.ok) {
      control.abort();
      if (isServed && answer.status === UNAUTHORIZED) {
        return fail({ sentence: isViewer() ? VIEWERS_REFUSAL : TOKEN_REFUSAL });
      }
      return fail({
        sentence: `${displayUrl} answers with ${answer.status}, not with a recording. Is it still there?`,
        isMissing: answer.status === NOT_FOUND,
      });
    }

    if (answer.body === null) return fail({ sentence: `${displayUrl} is empty.` });
    return ok(new Download(answer.body, answer.headers, control, limit));
  } catch {
    if (control.signal.aborted) {
      return fail({ sentence: `${displayUrl} did not respond within ${STALL_MS / 1_000} s.` });
    }
    return fail({ sentence: await fetchFailureText(url, page, probe) });
  }
}

/**
 * Returns the content's length in bytes. Undefined if the header is missing, or if the response is
 * compressed, because the header then gives the compressed length.
 */
function lengthOf(headers: Headers): number | undefined {
  const length = Number(headers.get("content-length") ?? Number.NaN);
  return headers.has("content-encoding") || !(length > 0) ? undefined : length;
}

/** The body of a response. What has been read stays available, in blobs outside the heap. */
class Download {
  readonly totalBytes: number | undefined;
  /** The connection failed or stalled before the end, or the download was cancelled. */
  #isBroken = false;
  readonly #reader: ReadableStreamDefaultReader<Uint8Array<ArrayBuffer>>;
  readonly #control: AbortController;
  readonly #limit: WaitLimit;
  readonly #blobs: Blob[] = [];
  #waiting: Uint8Array<ArrayBuffer>[] = [];
  #waitingBytes = 0;
  /** The pieces that `beginning()` has read, and that `pieces()` has yet to yield. */
  readonly #early: Uint8Array[] = [];

  constructor(
    body: NonNullable<Response["body"]>,
    headers: Headers,
    control: AbortController,
    limit: WaitLimit,
  ) {
    this.totalBytes = lengthOf(headers);
    this.#reader = body.getReader();
    this.#control = control;
    this.#limit = limit;
  }

  /**
   * Returns the start of the body, read up to the first line break, `BEGINNING_BYTES` or the end.
   */
  async beginning(): Promise<string> {
    const decoder = new TextDecoder();
    let text = "";
    for (let length = 0; length < BEGINNING_BYTES && !text.includes("\n");) {
      const piece = await this.#read();
      if (piece === undefined) break;
      this.#early.push(piece);
      length += piece.length;
      text += decoder.decode(piece, { stream: true });
    }

    return text;
  }

  /** Yields the whole body; call it only once. Throws at the end if the download broke off. */
  async *pieces(onBytes: (length: number) => void): AsyncGenerator<Uint8Array> {
    for (;;) {
      const piece = this.#early.shift() ?? (await this.#read());
      if (piece === undefined) break;
      onBytes(piece.length);
      yield piece;
    }
    if (this.#isBroken) throw new Error("The download is incomplete.");
  }

  /** What has been read so far. */
  get blob(): Blob {
    this.#pack();
    return new Blob(this.#blobs);
  }

  cancel(): void {
    this.#control.abort();
  }

  /**
   * Reads the next piece; undefined at the end or after a failure. Time that the caller spends
   * between reads does not count towards the limit.
   */
  async #read(): Promise<Uint8Array | undefined> {
    try {
      const { value } = await this.#limit(() => this.#reader.read());
      if (value === undefined) return undefined;
      this.#waiting.push(value);
      this.#waitingBytes += value.length;
      if (this.#waitingBytes >= BLOB_BYTES) this.#pack();
      return value;
    } catch {
      this.#isBroken = true;
      return undefined;
    }
  }

  #pack(): void {
    if (this.#waitingBytes > 0) this.#blobs.push(new Blob(this.#waiting));
    this.#waiting = [];
    this.#waitingBytes = 0;
  }
}

async function withStallLimit<T>(control: AbortController, wait: () => Promise<T>): Promise<T> {
  const timer = setTimeout(() => control.abort(), STALL_MS);
  try {
    return await wait();
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Explains a failed fetch. Browsers hide the reason, so this probes whether the server answers at
 * all: if it does, CORS must have blocked the request.
 */
async function fetchFailureText(url: URL, page: string, probe: HttpProbe): Promise<string> {
  const displayUrl = displayText(url.href, 200);
  const isOurs = url.origin === new URL(page).origin;
  const answers = !isOurs && (await new Promise<boolean>((resolve) => probe(url.href, resolve)));
  return answers
    ? `The server of ${displayUrl} does not let other pages read it ` +
        "(no Access-Control-Allow-Origin). Download the file and drop it here."
    : `Nothing answers at ${displayUrl}. Is the address right, and the server up?`;
}
