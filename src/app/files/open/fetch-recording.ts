/** Fetches a recording from a URL, and explains why that is impossible or failed. */
import { type Result, fail, ok, displayText } from "../../../core/base/index.ts";

const URL_LENGTH = 2_000;
const STALL_MS = 20_000;

/** `text`: from the address, relative to the page. An error is a complete sentence. */
export function parseRecordingUrl(text: string, page: string): Result<URL, string> {
  const displayUrl = displayText(text, 80);
  if (text.length > URL_LENGTH) {
    return fail(`The address of the recording is longer than ${URL_LENGTH} characters.`);
  }
  const url = URL.canParse(text, page) ? new URL(text, page) : undefined;
  if (url === undefined) return fail(`“${displayUrl}” is no address of a recording.`);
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
      `This page came over https, and from such a page the browser does not fetch ${displayUrl}. ` +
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

export type HttpProbe = (url: string, answer: (answered: boolean) => void) => void;

export interface RecordingResponse {
  readonly bytes: ReadableStream<Uint8Array<ArrayBuffer>>;
  readonly totalBytes: number | undefined;
}

/** `signal`: cancels the request. An error is a complete sentence. */
export async function fetchRecording(
  url: URL,
  page: string,
  probe: HttpProbe,
  signal: AbortSignal,
): Promise<Result<RecordingResponse, string>> {
  const displayUrl = displayText(url.href, 200);
  const control = new AbortController();
  signal.addEventListener("abort", () => control.abort());
  try {
    const answer = await withStallLimit(control, () =>
      fetch(url, {
        // Only this page's own server gets its cookie, and nobody gets the page's address.
        credentials: "same-origin",
        referrerPolicy: "no-referrer",
        signal: control.signal,
      }),
    );
    if (!answer.ok) {
      control.abort();
      return fail(
        `${displayUrl} answers with ${answer.status}, not with a recording. Is it still there?`,
      );
    }
    if (answer.body === null) return fail(`${displayUrl} is empty.`);
    return ok({
      bytes: abortWhenStalled(answer.body, control),
      totalBytes: lengthOf(answer.headers),
    });
  } catch {
    if (control.signal.aborted) {
      return fail(`${displayUrl} gives no answer within ${STALL_MS / 1_000} s.`);
    }
    return fail(await fetchFailureText(url, page, probe));
  }
}

/** Undefined for a compressed response, whose length is not that of the content. */
function lengthOf(headers: Headers): number | undefined {
  const length = Number(headers.get("content-length") ?? Number.NaN);
  return headers.has("content-encoding") || !(length > 0) ? undefined : length;
}

/** Breaks off when no byte arrives for `STALL_MS`; a slow reader does not count. */
function abortWhenStalled(
  body: ReadableStream<Uint8Array<ArrayBuffer>>,
  control: AbortController,
): ReadableStream<Uint8Array<ArrayBuffer>> {
  const reader = body.getReader();
  return new ReadableStream({
    async pull(next) {
      const { done, value } = await withStallLimit(control, () => reader.read());
      if (done) next.close();
      else next.enqueue(value);
    },
    cancel: (reason) => reader.cancel(reason),
  });
}

async function withStallLimit<T>(control: AbortController, wait: () => Promise<T>): Promise<T> {
  const timer = setTimeout(() => control.abort(), STALL_MS);
  try {
    return await wait();
  } finally {
    clearTimeout(timer);
  }
}

/** Browsers hide why a request failed, but not whether anything answers. */
async function fetchFailureText(url: URL, page: string, probe: HttpProbe): Promise<string> {
  const displayUrl = displayText(url.href, 200);
  const isOurs = url.origin === new URL(page).origin;
  const answers = !isOurs && (await new Promise<boolean>((resolve) => probe(url.href, resolve)));
  return answers
    ? `The server of ${displayUrl} does not let other pages read it ` +
        "(no Access-Control-Allow-Origin). Download the file and drop it here."
    : `Nothing answers at ${displayUrl}. Is the address right, and the server up?`;
}
