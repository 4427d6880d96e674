/** Finds the files that a user names, and says why one can't be read. */
import { readdir, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { type Result, displayText, fail, ok } from "../../src/core/base/index.ts";

/** Stands for stdin in place of a file. */
export const STDIN = "-";
const FILES_LIMIT = 10_000;

/** Expands each folder into all the files in it, recursively. */
export async function findLogFiles(
  paths: readonly string[],
): Promise<Result<readonly string[], string>> {
  const files: string[] = [];
  for (const path of paths) {
    const name = displayText(path, 200);
    try {
      const isFolder = path !== STDIN && (await stat(path)).isDirectory();
      files.push(...(isFolder ? await filesIn(path) : [path]));
    } catch (error) {
      return fail(`${name} can't be read: ${reasonOf(error)}`);
    }
    if (files.length > FILES_LIMIT)
      return fail(`${name} has more than ${FILES_LIMIT} files. Name only the logs.`);
  }
  return ok(files);
}

async function filesIn(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  return files.map((entry) => join(entry.parentPath, entry.name)).toSorted();
}

export function reasonOf(error: unknown): string {
  const code = error instanceof Error && "code" in error ? error.code : undefined;
  if (code === "ENOENT") return "there is no such file. Check the path.";
  if (code === "EACCES") return "permission denied. Check who may read it.";
  return error instanceof Error ? error.message : "the reason is unknown.";
}

/** `etcd-a.log` could also be a host name, but nobody names a host like that. */
export function isFileName(target: string): boolean {
  return (
    /\.(?:log|txt|json|ndjson|jsonl|gz|tgz|tar|zip|har|out)$/i.test(target) ||
    (/[\\/]/.test(target) && !target.includes("://"))
  );
}

/** How a file is named in a sentence. */
export function recordingName(path: string): string {
  return path === STDIN ? "stdin" : displayText(basename(path), 200);
}
