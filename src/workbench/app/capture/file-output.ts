/** Writes a recording to a file on disk, or to memory where the browser can only download it. */

export interface RecordingOutput {
  readonly name: string;
  readonly where: "disk" | "memory";
  readonly limit: number;
  write(bytes: Uint8Array<ArrayBuffer>): Promise<void>;
  /** Makes what was written survive a crash of the page. */
  commit(): Promise<void>;
  close(): Promise<void>;
  /** After `close`, returns the file if it was downloaded, which the browser may have blocked. */
  copy?(): Blob;
}

/** The largest recording on disk, in bytes. It must stay playable: see `RECORDING_LIMITS`. */
const DISK_LIMIT = 500_000_000;
const MEMORY_LIMIT = 256_000_000;
/**
 * How long a download's blob URL stays valid. A browser that asks where to save the file reads the
 * blob only after the viewer has answered.
 */
const READ_WITHIN_MS = 60_000;

const TYPE = "application/x-ndjson";

function memoryOutput(name: string): RecordingOutput {
  // Collect the bytes as blobs, which browsers keep outside the limited JavaScript heap.
  const parts: Blob[] = [];

  return {
    name,
    where: "memory",
    limit: MEMORY_LIMIT,
    write(bytes) {
      parts.push(new Blob([bytes]));
      return Promise.resolve();
    },
    commit: () => Promise.resolve(),
    close() {
      downloadRecording(name, parts);
      return Promise.resolve();
    },
    copy: () => new Blob(parts, { type: TYPE }),
  };
}

/**
 * Whether the browser may block this page's downloads. Chrome does so for most downloads of a plain
 * http page that is not on loopback, until the user chooses to keep the file. The page never learns
 * the outcome.
 */
export function mayHoldBackFiles(): boolean {
  return "isSecureContext" in globalThis && !globalThis.isSecureContext;
}

export function downloadRecording(name: string, parts: BlobPart[]): void {
  download(name, new Blob(parts, { type: TYPE }));
}

export function download(name: string, file: Blob): void {
  const url = URL.createObjectURL(file);
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  window.setTimeout(() => URL.revokeObjectURL(url), READ_WITHIN_MS);
}

/**
 * Writes to a file that the viewer chose. Browsers update the file on disk only when it is closed,
 * so `commit` closes and reopens it.
 */
async function fileOutput(handle: FileSystemFileHandle): Promise<RecordingOutput> {
  let size = 0;
  let file = await handle.createWritable();

  return {
    name: handle.name,
    where: "disk",
    limit: DISK_LIMIT,
    async write(bytes) {
      await file.write(bytes);
      size += bytes.length;
    },
    async commit() {
      await file.close();
      file = await handle.createWritable({ keepExistingData: true });
      await file.seek(size);
    },
    close: () => file.close(),
  };
}

type SavePicker = (options: object) => Promise<FileSystemFileHandle>;

/**
 * Asks the viewer where to save a recording; undefined if they cancel. A browser without a file
 * picker records to memory instead, and downloads the file at the end.
 */
export async function chooseOutput(name: string): Promise<RecordingOutput | undefined> {
  const pick: unknown = Reflect.get(window, "showSaveFilePicker");
  if (typeof pick !== "function") return memoryOutput(name);

  try {
    const types = [{ description: "Recording", accept: { [TYPE]: [".ndjson"] } }];
    return await fileOutput(await (pick as SavePicker)({ suggestedName: name, types }));
  } catch (error) {
    const isRefused = error instanceof DOMException && error.name === "AbortError";
    // If the file picker is forbidden, as in an embedded page, fall back to a download.
    return isRefused ? undefined : memoryOutput(name);
  }
}
