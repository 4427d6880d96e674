/** Fetches recordings and logs, and opens them. */
import { fetchRecording, titleOfUrl } from "./fetch-recording.ts";
import { CollectedBytes } from "./collected-bytes.ts";
import { startLoading } from "./loading-progress.ts";
import { type FileOpenerDeps, openFiles } from "./open-files.ts";
import { readBeginning } from "./reading/read-beginning.ts";
import type { OpenedFile } from "../../store/index.ts";
import { inputFromBytes, isRecordingText } from "./recording-input.ts";

/** A single recording plays while it arrives; anything else is opened when all of it is here. */
export async function openUrls(deps: FileOpenerDeps, urls: readonly URL[]): Promise<void> {
  const { view, environment, play, isWanted } = deps;
  const titles = urls.map(titleOfUrl);
  const [first = ""] = titles;
  const title = urls.length > 1 ? `${first} and ${urls.length - 1} more` : first;
  const loading = startLoading(view, environment, title);
  const files: OpenedFile[] = [];
  for (const [at, url] of urls.entries()) {
    const read = await fetchRecording(
      url,
      document.baseURI,
      (href, answer) => void environment.probe(href, answer),
      loading.signal,
    );
    if (!read.ok || !isWanted() || loading.signal.aborted) {
      const isUnwanted = loading.signal.aborted || !isWanted();
      loading.end();
      if (read.ok) await read.value.bytes.cancel().catch(() => undefined);
      else if (!isUnwanted) view.setState({ complaint: read.error });
      return;
    }
    if (urls.length === 1) loading.totalBytes = read.value.totalBytes;
    const collected = new CollectedBytes();
    const { beginning, bytes } = await readBeginning(collected.collect(read.value.bytes));
    if (urls.length === 1 && isRecordingText(beginning))
      return play(
        title,
        inputFromBytes(loading, bytes, () => collected.blob, isWanted),
      );
    const isWhole = await readToEnd(bytes, loading.addBytes);
    if (!isWhole && !loading.signal.aborted)
      view.setState({ complaint: `${titles[at] ?? ""} can't be fetched to its end. Try again.` });
    if (!isWhole || !isWanted()) return loading.end();
    files.push({ name: titles[at] ?? "", data: collected.blob });
  }
  loading.end();
  await openFiles(deps, title, files);
}

async function readToEnd(
  bytes: ReadableStream<Uint8Array>,
  onPiece: (length: number) => void,
): Promise<boolean> {
  const reader = bytes.getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read())
      onPiece(next.value.length);
    return true;
  } catch {
    return false;
  }
}
