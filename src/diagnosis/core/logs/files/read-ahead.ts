/**
 * Has other threads read the last files while this one reads the first. A thread costs as much as
 * 100 MB of a quiet log, so one starts only if the files that wait would take long.
 */
import type { PackedLog } from "../read/log-reader.ts";
import { buffersOf } from "../read/records/packed-records.ts";

/** Without a `log`, the file is left to the first thread. `lost`: the thread has ended. */
export type ThreadEvent =
  | { readonly type: "progress"; readonly length: number }
  | { readonly type: "read"; readonly log?: PackedLog | undefined }
  | { readonly type: "lost" };

/** For `postMessage`. */
export function transferListOf(event: ThreadEvent): ArrayBuffer[] {
  return event.type === "read" && event.log !== undefined ? buffersOf(event.log.log.facts) : [];
}

interface Thread<File> {
  send(file: File): void;
  close(): void;
}

export interface Threads<File> {
  /** How many may run beside this one. */
  readonly most: number;
  readonly start: (onEvent: (event: ThreadEvent) => void) => Thread<File>;
  /** In milliseconds. */
  readonly now: () => number;
}

/** Another thread has read `length` more bytes of that file, and `read` in all. */
type OnProgress = (name: string, read: number, length: number) => void;

export interface SizedFile {
  readonly name: string;
  readonly size: number;
}

/** The pace is that of the last `spanMs`. A thread is worth `worthMs` of reading. */
const PACE = { spanMs: 200, worthMs: 1_500 } as const;
/** Each needs 75 MB of memory, so the second and third start only while so many bytes wait. */
const THREADS = { most: 3, worthBytes: 100_000_000 } as const;

/** A compressed log holds about so many times its size. */
const COMPRESSION_RATIO = 15;

function textBytesOf({ name, size }: SizedFile): number {
  return /\.(?:gz|xz|zst)$/.test(name) ? COMPRESSION_RATIO * size : size;
}

export class ReadAhead<File extends SizedFile> {
  readonly #threads: Threads<File>;
  readonly #onProgress: OnProgress;
  /** By name, in the order in which this thread would read them. */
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
    // Files are told apart by their names.
    this.#most = this.#waiting.size < files.length ? 0 : Math.min(threads.most, THREADS.most);
    this.#threads = threads;
    this.#onProgress = onProgress;
  }

  /** Before a file is read here. Gives its log instead, if another thread has read it. */
  async take(name: string): Promise<PackedLog | undefined> {
    this.#span ??= { since: this.#threads.now(), isFirst: true, bytes: 0 };
    this.#claim(name);
    const taken = this.#taken.get(name);
    this.#taken.delete(name);
    return taken;
  }

  /** This thread has read so many more bytes of text. */
  add(length: number): void {
    const span = this.#span;
    const running = this.#started.length;
    if (span === undefined || running >= this.#most) return;
    const now = this.#threads.now();
    span.bytes += length;
    if (now - span.since < PACE.spanMs) return;
    this.#span = { since: now, isFirst: false, bytes: 0 };
    // At first the code is not compiled yet.
    if (span.isFirst || (running > 0 && this.#waitingBytes < THREADS.worthBytes)) return;
    try {
      if (((now - span.since) * this.#waitingBytes) / span.bytes >= PACE.worthMs) this.#start();
    } catch {
      // A policy forbids threads.
      this.#most = 0;
    }
  }

  close(): void {
    this.#waiting.clear();
    this.#most = 0;
    for (const thread of this.#started) thread.close();
  }

  /** Returns whether the file was still waiting. */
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
