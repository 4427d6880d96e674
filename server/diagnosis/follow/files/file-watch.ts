/** Keeps up with the files and folders of one machine: finds logs, and polls them for new lines. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import { type LogSink, pause } from "../follower.ts";
import type { FileAccess } from "./file-access.ts";
import { LogFinder } from "./log-finder.ts";
import { type LogSurroundings, RotatingLog } from "./rotating-log.ts";
import type { FolderChanges } from "./folder-changes.ts";

export interface FileWatchOptions {
  readonly files: FileAccess;
  readonly changes?: FolderChanges;
  readonly targets: readonly string[];
  /** The remote host. Absent for this machine. */
  readonly host?: string;
  readonly sink: LogSink;
  readonly stop: AbortSignal;
  /** Tells the user what is left out. */
  readonly say: (sentence: string) => void;
}

/** The most logs that are followed on one machine. */
export const LOGS_LIMIT = 500;
const POLLS_PER_SEARCH = 10;
/** A large folder is searched less often, so that searching takes about this share of the time. */
const SEARCH_SHARE = 0.05;
const SEARCH_GAP_LIMIT_MS = 5_000;

export class FileWatch {
  readonly #options: FileWatchOptions;
  readonly #finder: LogFinder;
  readonly #around: LogSurroundings;
  readonly #logs = new Map<string, RotatingLog>();
  /** The files that each log had at the last search. */
  #layouts = new Map<string, string>();
  #nextSearch = 0;
  #wasFull = false;

  constructor(options: FileWatchOptions) {
    const { files, host, sink, stop, say } = options;
    const prefix = host === undefined ? "" : `${host}:`;
    this.#options = options;
    this.#finder = new LogFinder(files, prefix, say);

    this.#around = {
      files,
      stop,
      open: (path) => sink.open(prefix + path, host),
      cannotRead: (path, cause) => this.#finder.cannotRead(path, cause),
      segments: () => [...this.#logs.values()].flatMap(({ segments }) => segments),
    };
  }

  /** Reads all that has been written. Fails if none of the paths can ever be followed. */
  async catchUp(): Promise<Result<void, string>> {
    for (const log of this.#logs.values()) await log.catchUp();
    await this.#search();
    const { refusals } = this.#finder;
    if (this.#logs.size === 0 && this.#options.targets.every((target) => refusals.has(target))) {
      return fail([...refusals.values()].join(" "));
    }
    this.#sayRefusals();
    return ok(undefined);
  }

  /** Polls until it is stopped or the machine becomes unreachable. */
  async keepUp(): Promise<void> {
    const { files, changes, targets, stop } = this.#options;
    let hasChanged = false;
    while (await pause(files.pollMs, stop)) {
      const folders = this.#active.map(({ realPath }) => files.paths.dirname(realPath));
      await changes?.rest(new Set([...targets, ...folders]), hasChanged);
      stop.throwIfAborted();
      hasChanged = false;
      const logs = [...this.#logs.values()].map((log) => ({ log, paths: log.watched }));
      const statuses = [...(await files.stat(logs.flatMap(({ paths }) => paths)))];
      for (const { log, paths } of logs) {
        if (await log.poll(statuses.splice(0, paths.length))) hasChanged = true;
      }

      if (performance.now() < this.#nextSearch) continue;
      await this.#search();
      this.#sayRefusals();
    }
  }

  async close(): Promise<void> {
    this.#options.changes?.close();
    for (const log of this.#logs.values()) await log.close();
  }

  /** The logs that still have files. */
  get #active(): readonly RotatingLog[] {
    return [...this.#logs.values()].filter(({ watched }) => watched.length > 0);
  }

  async #search(): Promise<void> {
    const began = performance.now();
    const found = await this.#finder.find(this.#options.targets);
    const gap = Math.min((performance.now() - began) / SEARCH_SHARE, SEARCH_GAP_LIMIT_MS);
    const layouts = new Map([...found].map(([path, files]) => [path, files.join()]));
    for (const [path, layout] of layouts) {
      const log = this.#logs.get(path) ?? (await this.#admit(path));
      if (log === undefined) continue;
      const isPolled = log.watched.length > 0 && !log.hasFailed;
      if (!isPolled || layout !== this.#layouts.get(path)) await log.catchUp();
    }

    this.#layouts = layouts;
    this.#nextSearch = began + Math.max(gap, POLLS_PER_SEARCH * this.#options.files.pollMs);
  }

  /**
   * Starts following a log. Undefined if there are too many, or its file is followed under another
   * name.
   */
  async #admit(path: string): Promise<RotatingLog | undefined> {
    const others = this.#active;
    if (others.length >= LOGS_LIMIT) {
      const rest = `skipping ${this.#finder.nameOf(path)} and later ones`;
      if (!this.#wasFull) this.#options.say(`Reached the limit of ${LOGS_LIMIT} logs: ${rest}.`);
      this.#wasFull = true;
      return undefined;
    }

    const realPath = await this.#options.files.realPath(path);
    if (others.some((other) => other.realPath === realPath)) return undefined;

    const log = new RotatingLog(path, this.#around);
    this.#logs.set(path, log);
    return log;
  }

  #sayRefusals(): void {
    for (const sentence of this.#finder.refusals.values()) this.#finder.sayOnce(sentence);
  }
}
