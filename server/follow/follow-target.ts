/** Parses what `--follow` is given: `PATH`, or `[USER@]HOST:PATH`. */
import { existsSync } from "node:fs";
import { type Result, displayText, fail, ok } from "../../src/core/base/index.ts";

export interface FollowTarget {
  /** With its user, as it was written. Absent for this machine. */
  readonly host?: string;
  readonly path: string;
}

/** ssh puts user and host into the shell commands of its configuration, so they must be plain. */
const REMOTE = /^((?:\w[\w.@+-]*@)?(?:\w[\w.-]*|\[[\da-f:.]+(?:%\w+)?\])):(.*)$/is;
const DRIVE = process.platform === "win32" ? /^[a-z]:/i : /^[a-z]:\\/i;

export function followTargetOf(word: string): Result<FollowTarget, string> {
  const name = displayText(word, 200);
  if (word === "") return fail("The path is empty.");
  if (word === "-") return fail("Stdin is always followed. Leave out --follow.");
  const [, host, path = ""] = REMOTE.exec(word) ?? [];
  if (host === undefined || DRIVE.test(word) || existsSync(word)) return ok({ path: word });
  if (path === "") return fail(`${name} has no path. Write HOST:PATH.`);
  if (/^(?:\d+$|\/\/)/.test(path))
    return fail(`${name} is an address. Write HOST:PATH, or leave out --follow for an exporter.`);
  return ok({ host, path });
}
