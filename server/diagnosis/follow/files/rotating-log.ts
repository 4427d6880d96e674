/** Reads one log from its current file and its rotated files: each line once, and in order. */
import { unreadableEncodingOf } from "#workbench/core/inputs/index.ts";
import type { FollowedLog } from "../follower.ts";
import {
  type FileAccess,
  FileError,
  type FileStatus,
  orFileError,
  stampOf,
} from "./file-access.ts";
import { contentOf, isBinary } from "./file-content.ts";
import { logsAmong } from "#diagnosis/core/logs/index.ts";
import { LogSegment } from "./log-segment.ts";

/** What the logs of one machine share. */
export interface LogSurroundings {
  readonly files: FileAccess;
  readonly stop: AbortSignal;
  readonly open: (path: string) => FollowedLog;
  readonly cannotRead: (path: string, cause: string) => void;
  /** The segments of all logs. */
  readonly segments: () => readonly LogSegment[];
}

interface LogFile extends FileStatus {
  readonly path: string;
  /**
   * `current`: the file has the log's own name. `pinned`: it was moved or deleted, but is still
   * open.
   */
  readonly role: "pinned" | "rotated" | "current";
}

/**
 * How often to try reading while rotation moves the files. After that, the next poll tries again.
 */
const ATTEMPTS = 10;
/**
 * How many segments are remembered after their files are gone, since they may reappear compressed.
 */
const SPARE_SEGMENTS = 20;
/**
 * How long a file is still rechecked after its last change. A stamp's time may be in whole minutes,
 * so a rewrite may not change it. After this time a deleted file is closed, to free its disk space.
 */
const SETTLED_MS = 62_000;
const RECHECK_MS = 1_000;

export class RotatingLog {
  readonly segments: LogSegment[] = [];
  /**
   * The current file could not be read. It must be retried, since a fix may not change its stamp.
   */
  hasFailed = false;
  /** The log's path with links resolved, as of the last read. */
  realPath: string;
  readonly #path: string;
  readonly #around: LogSurroundings;
  #output: FollowedLog | undefined;
  /** The paths to poll, the log's own first, with their stamps before they were last read. */
  #watched = new Map<string, string | undefined>();
  #isBehind = true;
  /** The stamps of rotated files that have been read to their end. */
  #finished: ReadonlySet<string> = new Set();
  #current: { readonly id: string; readonly segment: LogSegment } | undefined;
  #pin: string | undefined;
  #changedAt = 0;
  #readAt = 0;

  constructor(path: string, around: LogSurroundings) {
    this.#path = path;
    this.realPath = path;
    this.#around = around;
  }

  /** The paths to poll. Empty if all of the log's files are gone. */
  get watched(): readonly string[] {
    return [...this.#watched.keys()];
  }

  /** Reads what is new, given the statuses of the `watched` paths. Returns whether they changed. */
  async poll(statuses: readonly (FileStatus | FileError)[]): Promise<boolean> {
    const stamps = [...this.#watched.values()];
    const changed = statuses.filter((status, index) => stampOf(status) !== stamps[index]);
    const [own] = statuses;
    const now = performance.now();
    if (changed.length > 0) {
      this.#changedAt = now;
    } else if (!this.#isBehind) {
      const isRecent = now - this.#changedAt < SETTLED_MS;
      if (!isRecent && this.#watched.has(this.#pin ?? "")) {
        await this.close();
      } else if (!isRecent || this.#current === undefined || now - this.#readAt < RECHECK_MS) {
        return false;
      }
    }

    this.#readAt = now;
    const isAppended = !this.#isBehind && changed.every((status) => status === own);
    if (!isAppended || !(await this.#readAppended(own))) await this.catchUp();
    return changed.length > 0;
  }

  /** Lists all of the log's files, and reads whatever has not been read yet. */
  async catchUp(): Promise<void> {
    this.#isBehind = true;
    this.#changedAt = performance.now();
    for (let attempt = 0; attempt < ATTEMPTS && this.#isBehind; attempt += 1) {
      this.#isBehind = !(await this.#readAll());
    }
  }

  async close(): Promise<void> {
    if (this.#pin !== undefined) await this.#around.files.unpin?.(this.#pin);
    this.#pin = undefined;
  }

  /** Reads what was appended to the current file. Returns false if that file has been replaced. */
  async #readAppended(status: FileStatus | FileError | undefined): Promise<boolean> {
    const { files, stop } = this.#around;
    const current = this.#current;
    if (current === undefined || status instanceof FileError || status?.id !== current.id) {
      return false;
    }
    const reading = current.segment.readOn((at, bytes) => files.read(this.#path, at, bytes), stop);
    if ((await orFileError(reading)) !== "read") return false;
    this.#watched.set(this.#path, status.stamp);
    return true;
  }

  /** Reads the new lines of all files. Returns false if rotation moved the files meanwhile. */
  async #readAll(): Promise<boolean> {
    const { files, cannotRead } = this.#around;
    this.realPath = (await files.realPath(this.#path)) ?? this.realPath;
    const listed = await this.#list();
    const finished = new Set<string>();
    this.#current = undefined;
    this.hasFailed = false;

    for (const file of listed) {
      const isCurrent = file.role === "current";
      // Keep the old file open until the new one has a line, since the program may still write to
      // it.
      if (isCurrent && (this.#pin === undefined || file.size > 0)) {
        await this.close();
        this.#pin = await files.pin?.(file.path);
      }

      const isRead = file.size === 0 || (file.role === "rotated" && this.#finished.has(file.stamp));
      const outcome = isRead || (await orFileError(this.#read(file, listed)));
      if (outcome instanceof FileError && !outcome.isMissing) {
        cannotRead(file.role === "rotated" ? file.path : this.#path, outcome.message);
        this.hasFailed ||= isCurrent;
      } else if (outcome !== true) {
        return false;
      }

      if (!isCurrent) finished.add(file.stamp);
    }

    if (!(await this.#isStill(listed))) return false;
    this.#finished = finished;
    this.segments.splice(0, this.segments.length - listed.length - SPARE_SEGMENTS);
    this.#watch(listed);

    return true;
  }

  #watch(listed: readonly LogFile[]): void {
    const last = (wanted: LogFile["role"]): LogFile | undefined =>
      listed.findLast(({ role }) => role === wanted);
    const current = last("current");
    this.#watched = new Map(listed.length > 0 ? [[this.#path, current?.stamp]] : []);
    // An old process may go on writing to the rotated file, even after a new one has begun.
    for (const old of [this.#current === undefined ? last("pinned") : undefined, last("rotated")]) {
      if (old !== undefined) this.#watched.set(old.path, old.stamp);
    }
  }

  /**
   * Continues the segment that the file holds, or begins one. False if the files moved. Segments
   * are matched by content, so a new file that repeats an earlier one counts as that file.
   */
  async #read(file: LogFile, listed: readonly LogFile[]): Promise<boolean> {
    const { files, stop, segments } = this.#around;
    const { head, read } = await contentOf(files, file.path);
    if (head.length === 0) return true;
    const encoding = unreadableEncodingOf(head);
    if (encoding !== undefined) throw new FileError(`It is in ${encoding}`);
    if (isBinary(head)) throw new FileError("Not a text file");

    const found = (segment: LogSegment): true => {
      if (file.role === "current") this.#current = { id: file.id, segment };
      return true;
    };

    // Another log's file may have been moved here. Match its segments only by file id or for an
    // archive, because two members may also log the same lines.
    const isArchive = listed.every(({ role }) => role !== "current");
    const others = segments().filter(({ fileId }) => isArchive || fileId === file.id);
    let isPartialCopy = false;
    for (const segment of new Set([...this.segments.toReversed(), ...others])) {
      const outcome = segment.beginsLike(head) ? await segment.readOn(read, stop) : "different";
      if (outcome === "read") return found(segment);
      const mayBeCopy = file.role !== "current" && (isArchive || this.segments.includes(segment));
      isPartialCopy ||= outcome === "shorter" && mayBeCopy;
    }

    if (isPartialCopy) return true;
    // A new segment must wait for all earlier ones, including any that were just rotated.
    if (!(await this.#isStill(listed)) || !(await read(0, head.length)).equals(head)) return false;

    this.segments.at(-1)?.end();
    this.#output ??= this.#around.open(this.#path);
    const output = this.#output;
    const segment = new LogSegment(file.id, (lines) => {
      if (lines !== "") output.add(lines);
    });
    this.segments.push(segment);
    segment.take(head);

    return (await segment.readOn(read, stop)) === "read" && found(segment);
  }

  async #isStill(listed: readonly LogFile[]): Promise<boolean> {
    const layoutOf = (files: readonly LogFile[]): string =>
      files.map(({ path, role, id, stamp }) => `${path} ${role === "current" ? id : stamp}`).join();
    const before = listed.filter(({ role, path }) => role !== "pinned" || path === this.#pin);
    return layoutOf(await this.#list()) === layoutOf(before);
  }

  /** Lists the log's files, oldest first. */
  async #list(): Promise<readonly LogFile[]> {
    const { files } = this.#around;
    const { dir, base } = files.paths.parse(this.realPath);
    const entries = await orFileError(files.list(dir || "."));
    const names = entries instanceof FileError ? [] : entries.map(({ name }) => name);

    // A folder may hold many logs, so filter by the name's first part, which rotation never
    // changes.
    const [start = ""] = base.split(/[._-]/);
    const alike = names.filter((name) => name.startsWith(start));
    const siblings = logsAmong([...new Set([base, ...alike])]).get(base) ?? [base];
    const paths = siblings.map((name) => files.paths.join(dir, name));
    const currentPath = paths.at(-1);
    if (this.#pin !== undefined) paths.splice(-1, 0, this.#pin);
    const statuses = await files.stat(paths);

    const found = paths.flatMap((path, index): LogFile[] => {
      const status = statuses[index];
      if (status instanceof FileError || status?.kind !== "file") return [];
      const role = path === this.#pin ? "pinned" : path === currentPath ? "current" : "rotated";
      return [{ ...status, path, role }];
    });

    return found.filter(
      (file) =>
        file.role !== "pinned" || found.every((other) => other === file || other.id !== file.id),
    );
  }
}
