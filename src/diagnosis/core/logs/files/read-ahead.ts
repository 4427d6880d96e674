/**
 * Lets worker threads read the last files while the main thread reads the first. Starting a worker
 * takes as long as reading 100 MB of a quiet log, so one starts only if much work is waiting.
 */
import type { PackedLog } from "../read/log-reader.ts";
import { buffersOf } from "../read/records/packed-records.ts";

/**
 * A worker's message to the main thread. A `read` without a `log` leaves the file to the main
 * thread, and `lost` means that the worker has exited.
 */
export type ThreadEvent =
  | { readonly type: "progress"; readonly length: number }
  | { readonly type: "read"; readonly log?: PackedLog | undefined }
  | { readonly type: "lost" };

/** The buffers of an event that `postMessage` should transfer instead of copying. */
export function transferListOf(event: ThreadEvent): ArrayBuffer[] {
  return event.type === "read" && event.log !== undefined ? buffersOf(event.log.log.facts) : [];
}

interface Thread<File> {
  send(file: File): void;
  close(): void;
}

export interface Threads<File> {
  /** The maximum number of worker threads. */
  readonly most: number;
  readonly start: (onEvent: (event: ThreadEvent) => void) => Thread<File>;
  /** Returns the current time in milliseconds. */
  readonly now: () => number;
}

/** Called when a worker has read `length` more bytes of the file `name`, and `read` in total. */
type OnProgress = (name: string, read: number, length: number) => void;

export interface SizedFile {
  readonly name: string;
  readonly size: number;
}

/**
 * The reading speed is measured over `spanMs`. A worker starts if the waiting files would take at
 * least `worthMs` at that speed.
 */
const PACE = { spanMs: 200, worthMs: 1_500 } as const;
/**
 * A worker needs 75 MB of memory, so there are at most three. The second and third start only if at
 * least `worthBytes` are waiting to be read.
 */
const THREADS = { most: 3, worthBytes: 100_000_000 } as const;

/** The typical ratio of a log's size to its compressed size. */
const COMPRESSION_RATIO = 15;

function textBytesOf({ name, size }: SizedFile): number {
  return /\.(?:gz|xz|zst)$/.test(name) ? COMPRESSION_RATIO * size : size;
}

export class ReadAhead<File extends SizedFile> {
  readonly #threads: Threads<File>;
  readonly #onProgress: OnProgress;
  /** The files that no thread has begun to read, by name and in reading order. */
  readonly #waiting: Map<string, File>;
  readonly #fromLast: File[];
  readonly #taken = new Map<string, Promise<PackedLog | undefined>>();
  readonly #started: Thread<File>[] = [];
  #most: number;
  #span: { readonly since: number; readonly isFirst: boolean; bytes: number } | undefined;
  #waitingBytes: number;

  constructor(files: readonly File[], threads: Threads<File>, onProgress: OnProgress) {
    this.#waiting = new Map(files.map((file) => [file.name, file]));
    this.#fromLast = [...files];
    this.#waitingBytes = files.reduce((sum, file) => sum + textBytesOf(file), 0);
    // Files are identified by name, so use no workers if two have the same name.
    this.#most = this.#waiting.size < files.length ? 0 : Math.min(threads.most, THREADS.most);
    this.#threads = threads;
    this.#onProgress = onProgress;
  }

  /**
   * Claims a file for the main thread. If a worker has already taken the file, waits for the
   * worker's result and returns it.
   */
  async take(name: string): Promise<PackedLog | undefined> {
    this.#span ??= { since: this.#threads.now(), isFirst: true, bytes: 0 };
    this.#claim(name);
    const taken = this.#taken.get(name);
    this.#taken.delete(name);
    return taken;
  }

  /** Counts bytes that the main thread has read, and starts a worker if that is worthwhile. */
  add(length: number): void {
    const span = this.#span;
    const running = this.#started.length;
    if (span === undefined || running >= this.#most) return;

    const now = this.#threads.now();
    span.bytes += length;
    if (now - span.since < PACE.spanMs) return;

    this.#span = { since: now, isFirst: false, bytes: 0 };
    // Ignore the first measurement: the engine had not optimised the code yet.
    if (span.isFirst || (running > 0 && this.#waitingBytes < THREADS.worthBytes)) return;

    try {
      if (((now - span.since) * this.#waitingBytes) / span.bytes >= PACE.worthMs) this.#start();
    } catch {
      // A security policy may forbid workers. The main thread then reads all files.
      this.#most = 0;
    }
  }

  close(): void {
    this.#waiting.clear();
    this.#most = 0;
    for (const thread of this.#started) thread.close();
  }

  /** Removes a file from the waiting list. Returns whether it was still there. */
  #claim(name: string): boolean {
    const file = this.#waiting.get(name);
    if (file !== undefined) this.#waitingBytes -= textBytesOf(file);
    return this.#waiting.delete(name);
  }

  #start(): void {
    let settle: ((log: PackedLog | undefined) => void) | undefined;
    let name = "";
    let read = 0;

    const next = (): void => {
      const file = this.#fromLast.pop();
      if (file === undefined || !this.#claim(file.name)) return thread.close();

      this.#taken.set(
        file.name,
        new Promise((resolve) => {
          settle = resolve;
        }),
      );

      name = file.name;
      read = 0;
      thread.send(file);
    };

    const thread = this.#threads.start((event) => {
      if (event.type === "progress") {
        read += event.length;
        return this.#onProgress(name, read, event.length);
      }
      settle?.(event.type === "read" ? event.log : undefined);
      settle = undefined;
      if (event.type === "read") next();
    });

    this.#started.push(thread);
    next();
  }
}
