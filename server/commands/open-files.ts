/** Opens files, folders and stdin as the page does: as logs, or as one recording of any size. */
import { relative } from "node:path";
import { reportOfLogs, statusToKeep } from "#diagnosis/core/answer/index.ts";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import { InputError, openInputs } from "#workbench/core/inputs/index.ts";
import {
  ReadAhead,
  historyOf,
  noRaftError,
  readLogs,
  recordingParts,
  wholeHistoryOf,
} from "#diagnosis/core/logs/index.ts";
import { TEXT_FORMATS } from "#shell/text-formats.ts";
import type { FilesFailure, OpenedFiles } from "../diagnosis/sources/opened-files.ts";
import {
  type FileOptions,
  type InputSource,
  type OpenFailure,
  type OpenedBytes,
  blocksOf,
  failureOf,
  sourceOf,
  storedLines,
  trackProgress,
} from "../recording/input-files.ts";
import { STDIN, findLogFiles, recordingName, roomForFacts } from "../recording/log-files.ts";
import { type ThreadRequest, readingThreads } from "../diagnosis/sources/reading-threads.ts";
import { type StoredBytes, createTemporary } from "../recording/stored-bytes.ts";

const CUT_OFF = "The recording is cut off before its end.";

export async function openFiles(
  paths: readonly string[],
  options: FileOptions,
): Promise<Result<OpenedFiles, FilesFailure>> {
  const { input, stop = new AbortController().signal, nameOf = (path: string) => path } = options;
  const files = await findLogFiles(paths);
  if (!files.ok) return fail({ sentence: files.error });

  const room = roomForFacts();
  const title = paths.map((path) => (path === STDIN ? "stdin" : nameOf(path))).join(", ");
  const sources: InputSource[] = [];
  const spare: ArrayBufferLike[] = [];
  let recording: StoredBytes | undefined;
  let ahead: ReadAhead<ThreadRequest> | undefined;
  try {
    if (files.value.length === 0) throw new InputError(title, "There is no file in the folder.");
    for (const { path: file, refusal } of files.value) {
      const known = refusal ? { file, refusal } : sources.find((source) => source.file === file);
      sources.push(known ?? (await sourceOf(file, input, stop)));
    }

    const { onRead, onUnpacked } = trackProgress(sources, options);
    const opened = await openInputs(
      sources.map((source) => {
        const name = nameOf(source.file);
        const blocks = (): AsyncGenerator<Buffer> =>
          blocksOf(source, name, { stop, spare }, (read) => onRead(name, read));
        return { name, bytes: { [Symbol.asyncIterator]: blocks } };
      }),
      TEXT_FORMATS,
    );
    if (opened.type === "refused") throw new InputError(opened.name, opened.sentence);

    if (opened.type === "logs") {
      ahead = readAhead(sources, { ...options, nameOf, room }, onRead);
      const read = await readLogs(opened, new Date().getFullYear(), {
        now: Date.now,
        room,
        ahead,
        onUnpacked,
        // Reuse each block's buffer. Allocating one costs more than reading it, and triggers
        // garbage collection.
        onUsed: ({ buffer }) => {
          spare[0] = buffer;
        },
      });

      stop.throwIfAborted();
      const { logs } = read;
      if (logs.facts.length > 0) return ok(read);

      return fail({ ...failureOf(title, noRaftError(title, logs)), logs });
    }

    const isAlone = options.readsInPlace === true && sources.length === 1;
    recording = await storedLines(opened, isAlone ? sources[0] : undefined);
    stop.throwIfAborted();
    const notes = opened.isCutOff ? [...opened.notes, CUT_OFF] : opened.notes;

    return ok({ recording, notes, isPartial: opened.isCutOff || opened.lacksLines });
  } catch (error) {
    recording?.close();
    return fail(
      stop.aborted ? { sentence: `Stopped while reading ${title}.` } : failureOf(title, error),
    );
  } finally {
    ahead?.close();
    spare.length = 0;
    options.progress?.("");
    for (const { copy } of sources) if (copy !== recording) copy?.close();
  }
}

/** Opens a file, a folder or `-` as the lines of a recording, even if it holds logs. */
export async function openBytes(
  path: string,
  { input, stop, progress, threadScript }: Omit<FileOptions, "nameOf" | "readsInPlace">,
): Promise<Result<OpenedBytes, OpenFailure>> {
  // Name files by their path in the folder: `etcd-a/0.log` identifies a member, and `0.log`
  // doesn't.
  const nameOf = (file: string): string => relative(path, file) || recordingName(file);
  const opened = await openFiles([path], {
    input,
    stop,
    progress,
    threadScript,
    nameOf,
    readsInPlace: true,
  });
  if (!opened.ok) return opened;
  if ("recording" in opened.value) return ok(opened.value);

  const { logs, notes } = opened.value;
  let recording: StoredBytes | undefined;
  try {
    recording = createTemporary();
    const whole = wholeHistoryOf(logs);
    const report = reportOfLogs(whole, logs);
    const told = { status: statusToKeep(report), problems: report.problems };
    for (const part of recordingParts(whole.allGroups ? historyOf(logs) : whole, logs, told)) {
      recording.write(Buffer.from(part));
    }
    return ok({ recording, notes });
  } catch (error) {
    recording?.close();
    return fail(failureOf(path, error));
  }
}

function readAhead(
  sources: readonly InputSource[],
  {
    threadScript,
    stop,
    nameOf,
    room,
  }: FileOptions & Required<Pick<FileOptions, "nameOf">> & { readonly room: number },
  onRead: (name: string, read: number) => void,
): ReadAhead<ThreadRequest> | undefined {
  if (threadScript === undefined) return undefined;
  const files = sources.flatMap(({ file: path, size = 0, copy, refusal }) =>
    copy || refusal ? [] : { path, name: nameOf(path), size, room },
  );
  const ahead = new ReadAhead(files, readingThreads(threadScript), onRead);
  stop?.addEventListener("abort", () => ahead.close());
  return ahead;
}
