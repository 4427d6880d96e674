/** Finds the files that a user names, and says why one can't be read. */
import { realpathSync, statSync } from "node:fs";
import { readdir, realpath, stat } from "node:fs/promises";
import { basename, join, sep } from "node:path";
import { getHeapStatistics } from "node:v8";
import { type Result, capital, displayText, fail, ok } from "#viewer/core/base/index.ts";
import type { InputError } from "#workbench/core/inputs/index.ts";
import { hideSecrets } from "../http/address.ts";

/** Stands for stdin in place of a file. */
export const STDIN = "-";
const FILES_LIMIT = 10_000;
/** The most files, folders and links to visit, so that a link to a whole disk is refused early. */
const ENTRIES_LIMIT = 100_000;

export interface FoundFile {
  readonly path: string;
  /** Why this file, which was found in a folder, is skipped. */
  readonly refusal?: Pick<InputError, "message" | "fault">;
}

/** Expands each folder into all the files in it, recursively and through links. */
export async function findLogFiles(
  paths: readonly string[],
): Promise<Result<readonly FoundFile[], string>> {
  const files: FoundFile[] = [];
  for (const path of paths) {
    const name = displayText(hideSecrets(path), 200);
    const tooMany = fail(`${name} has more than ${FILES_LIMIT} files. Name only the logs.`);
    try {
      const isFolder = path !== STDIN && (await stat(path)).isDirectory();
      const found = isFolder ? await filesIn(path) : [{ path }];
      if (found === undefined || files.length + found.length > FILES_LIMIT) return tooMany;
      files.push(...found);
    } catch (error) {
      return fail(`${name} can't be read: ${reasonOf(error)}`);
    }
  }

  return ok(files);
}

/**
 * Lists the files below `root`, or undefined if there are too many. A file that links also lead to
 * is listed once, preferably under its own name.
 */
async function filesIn(root: string): Promise<readonly FoundFile[] | undefined> {
  const top = await realpath(root);
  const found: FoundFile[] = [];
  const seen = new Set<string>();
  const plain = [root];
  const links: string[] = [];
  const skip = (path: string, message: string, fault: InputError["fault"]): void =>
    void found.push({ path, refusal: { message, fault } });

  const visit = async (path: string, isLink: boolean): Promise<void> => {
    // Synchronous calls are faster here than the thread pool, and a folder may have thousands of
    // files.
    const real = realpathSync.native(path);
    if (seen.has(real)) return;

    seen.add(real);
    const status = statSync(real);
    if (status.isDirectory() && isLink && top.startsWith(join(real, sep))) {
      skip(path, "It is a link to a folder around this one.", "no-log");
    } else if (status.isDirectory()) {
      for (const entry of await readdir(path, { withFileTypes: true })) {
        (entry.isSymbolicLink() ? links : plain).push(join(path, entry.name));
      }
    } else if (!status.isFile()) {
      skip(path, "It is a pipe, a socket or a device.", "no-log");
    }
    // Skip files of size 0. Those in /proc report that size, and reading some of them never ends.
    else if (status.size === 0) {
      skip(path, "This file is empty.", "no-log");
    } else {
      found.push({ path });
    }
  };
  for (;;) {
    const isLink = plain.length === 0;
    const path = (isLink ? links : plain).pop();
    if (path === undefined) return found.toSorted((a, b) => (a.path < b.path ? -1 : 1));
    if (found.length > FILES_LIMIT || seen.size + links.length > ENTRIES_LIMIT) return undefined;

    try {
      await visit(path, isLink);
    } catch (error) {
      if (path === root) throw error;
      const isBroken = isLink && ["ENOENT", "ELOOP"].includes(String(codeOf(error)));
      skip(path, isBroken ? "It is a link to no file." : reasonSentence(error), "unreadable");
    }
  }
}

export function codeOf(error: unknown): unknown {
  return error instanceof Error && "code" in error ? error.code : undefined;
}

export function reasonSentence(error: unknown): string {
  return capital(reasonOf(error));
}

export function reasonOf(error: unknown): string {
  const code = codeOf(error);
  if (code === "ENOENT") return "there is no such file. Check the path.";
  if (code === "EACCES") return "permission denied. Check who may read it.";
  return error instanceof Error ? error.message : "the reason is unknown.";
}

/**
 * How many facts from logs fit into the heap. Each needs up to 1 kB, including its share of the
 * history, and the program itself needs 64 MB.
 */
export function roomForFacts(): number {
  const facts = (getHeapStatistics().heap_size_limit - 64e6) / 1_000;
  return Math.max(1, Math.floor(facts / 50_000)) * 50_000;
}

/** How a file is named in a sentence. */
export function recordingName(path: string): string {
  return path === STDIN ? "stdin" : displayText(basename(path), 200);
}
