/** Finds the logs under the given paths, repeatedly, and reports what it skips. */
import { displayText } from "#viewer/core/base/index.ts";
import { PieceDecoder, encodingRefusal } from "#workbench/core/inputs/index.ts";
import { hasLogEnding, logsAmong, looksLikeLog } from "#diagnosis/core/logs/index.ts";
import { type FileAccess, FileError, orFileError } from "./file-access.ts";
import { contentOf, isBinary } from "./file-content.ts";

/** The paths of each log's files, oldest first, by the path of the log. */
type FoundLogs = Map<string, readonly string[]>;

/** The most files and folders in a followed folder, at any depth. */
export const ENTRIES_LIMIT = 5_000;
const SKIPPED_LISTED = 3;
/** The most notes about skipped files, since a data folder gets new files all the time. */
const SKIP_NOTES = 5;

export class LogFinder {
  /** A sentence for each path that will never be followed. */
  readonly refusals = new Map<string, string>();
  readonly #files: FileAccess;
  readonly #prefix: string;
  readonly #say: (sentence: string) => void;
  readonly #logs = new Set<string>();
  /** The stamps of the files that were not logs. They are examined again when they change. */
  readonly #skipped = new Map<string, string>();
  readonly #said = new Set<string>();
  #skipNotes = 0;

  /** `prefix` goes before each path in messages, such as `host-1:`. */
  constructor(files: FileAccess, prefix: string, say: (sentence: string) => void) {
    this.#files = files;
    this.#prefix = prefix;
    this.#say = say;
  }

  async find(targets: readonly string[]): Promise<FoundLogs> {
    const found: FoundLogs = new Map();
    const wanted = targets.filter((target) => !this.refusals.has(target));
    for (const [index, status] of (await this.#files.stat(wanted)).entries()) {
      const target = wanted[index] ?? "";
      const name = this.nameOf(target);
      if (status instanceof FileError) {
        if (!status.isMissing) {
          this.cannotRead(target, status.message);
        } else if (!this.#logs.has(target)) {
          this.sayOnce(`${name} does not exist yet. Waiting for it.`);
        }
      } else if (status.kind === "other") {
        this.refusals.set(target, `${name} is not a regular file. Pipe it into: raftglass -`);
      } else if (status.kind === "folder") {
        await this.#findIn(target, found);
      } else {
        const { dir, base } = this.#files.paths.parse(target);
        const [log = base] = logsAmong([base]).keys();
        const path = this.#files.paths.join(dir, log);
        this.#logs.add(target);
        if (!found.has(path)) found.set(path, [target]);
      }
    }

    return found;
  }

  nameOf(path: string): string {
    return displayText(this.#prefix + path, 300);
  }

  cannotRead(path: string, cause: string): void {
    this.sayOnce(`Can't read ${this.nameOf(path)}: ${displayText(cause, 200)}.`);
  }

  sayOnce(sentence: string): void {
    if (!this.#said.has(sentence)) this.#say(sentence);
    this.#said.add(sentence);
  }

  async #findIn(folder: string, found: FoundLogs): Promise<void> {
    const name = this.nameOf(folder);
    const all = await this.#walk(folder);
    if (all === undefined) {
      const sentence = `${name} has more than ${ENTRIES_LIMIT} files. Name the logs in it.`;
      this.refusals.set(folder, sentence);
      return;
    }

    const skipped = await this.#examine([...all].filter(([log]) => !this.#logs.has(log)));
    if (skipped.length > 0) this.#skipNotes += 1;

    if (skipped.length > 0 && this.#skipNotes <= SKIP_NOTES) {
      const names = skipped.map((path) => displayText(this.#files.paths.relative(folder, path)));
      const more = names.length - SKIPPED_LISTED;
      const list =
        names.slice(0, SKIPPED_LISTED).join(", ") + (more > 0 ? ` and ${more} more` : "");
      this.#say(`Skipped in ${name}, not recognised as logs: ${list}.`);
    }

    const logs = [...all].filter(([log]) => this.#logs.has(log));
    for (const [log, paths] of logs) found.set(log, paths);

    if (logs.length > 0) {
      this.#logs.add(folder);
    } else if (!this.#logs.has(folder)) {
      this.sayOnce(`${name} has no logs yet. Waiting for them.`);
    }
  }

  /** All files, grouped as if they were logs. Undefined if there are too many. */
  async #walk(root: string): Promise<FoundLogs | undefined> {
    const found: FoundLogs = new Map();
    const folders = [root];
    let count = 0;
    for (const folder of folders) {
      const entries = await orFileError(this.#files.list(folder));
      if (entries instanceof FileError) {
        if (!entries.isMissing) this.cannotRead(folder, entries.message);
        continue;
      }

      count += entries.length;
      if (count > ENTRIES_LIMIT) return undefined;

      const pathOf = (name: string): string => this.#files.paths.join(folder, name);
      folders.push(...entries.filter(({ isFolder }) => isFolder).map(({ name }) => pathOf(name)));
      const names = entries.filter(({ isFolder }) => !isFolder).map(({ name }) => name);
      for (const [log, same] of logsAmong(names)) found.set(pathOf(log), same.map(pathOf));
    }

    return found;
  }

  /** Checks which candidates are logs, and remembers them. Returns the newly skipped files. */
  async #examine(candidates: readonly [string, readonly string[]][]): Promise<readonly string[]> {
    const files = candidates.flatMap(([log, paths]) => paths.map((path) => ({ log, path })));
    const statuses = await this.#files.stat(files.map(({ path }) => path));
    const skipped: typeof files = [];
    for (const [index, { log, path }] of files.entries()) {
      const status = statuses[index];
      if (status instanceof FileError && !status.isMissing) this.cannotRead(path, status.message);
      if (status instanceof FileError || status?.kind !== "file" || status.size === 0) continue;
      if (this.#logs.has(log) || this.#skipped.get(path) === status.stamp) continue;

      const content = await orFileError(contentOf(this.#files, path));
      if (content instanceof FileError) {
        if (!content.isMissing) this.cannotRead(path, content.message);
      } else if (isLog(log, content.head)) {
        this.#logs.add(log);
      } else {
        if (!this.#skipped.has(path)) skipped.push({ log, path });
        this.#skipped.set(path, status.stamp);
      }
    }

    return skipped.filter(({ log }) => !this.#logs.has(log)).map(({ path }) => path);
  }
}

/**
 * Whether a file is a log, by its first bytes or, since it may begin with a banner, by its name.
 */
function isLog(name: string, head: Buffer): boolean {
  // Such a log is listed, so that reading it names the cause.
  if (encodingRefusal(head) !== undefined) return hasLogEnding(name);
  return !isBinary(head) && (hasLogEnding(name) || looksLikeLog(new PieceDecoder().add(head)));
}
