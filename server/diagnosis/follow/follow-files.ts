/** Follows files and folders, on this machine and through ssh on others. */
import { setMaxListeners } from "node:events";
import { existsSync } from "node:fs";
import { type Result, displayText, fail, groupBy, ok } from "#viewer/core/base/index.ts";
import { ProgramError } from "./child-program.ts";
import { FileWatch, type FileWatchOptions } from "./files/file-watch.ts";
import { FolderChanges } from "./files/folder-changes.ts";
import { localFiles } from "./files/local-files.ts";
import { SHELL_SETUP, remoteFiles } from "./files/remote-files.ts";
import { SshShell } from "./files/ssh-shell.ts";
import { type Follower, pauseAfterFailures } from "./follower.ts";

type MachineOptions = Omit<FileWatchOptions, "files" | "changes" | "host">;
/** Called once the existing lines have been added, or can't be. Only the first call counts. */
type OnStart = (result: Result<void, string>) => void;

/** What ssh prints when it would have had to prompt. */
const NEEDS_ANSWER = /Permission denied \(|Host key verification failed/;

/** `say` tells the user what is left out or waited for. */
export function followFiles(
  targets: readonly FollowTarget[],
  say: (sentence: string) => void,
): Follower {
  return async (sink, stop) => {
    setMaxListeners(0, stop);
    const machines = [...groupBy(targets, ({ host }) => host)].map(([host, same]) => {
      const options = { targets: same.map(({ path }) => path), sink, stop, say };
      return new Promise<Result<void, string>>((started) => {
        const following =
          host === undefined ? followHere(options, started) : followHost(host, options, started);
        void following
          .catch((error: unknown) => {
            if (!stop.aborted) throw error;
          })
          .then(() => started(ok(undefined)));
      });
    });

    const results = await Promise.all(machines);
    const errors = new Set(results.flatMap((result) => (result.ok ? [] : [result.error])));
    if (results.every((result) => !result.ok)) return fail([...errors].join(" "));

    for (const error of errors) say(error);
    return ok(undefined);
  };
}

async function followHere(options: MachineOptions, started: OnStart): Promise<void> {
  const watch = new FileWatch({ ...options, files: localFiles(), changes: new FolderChanges() });
  try {
    const result = await watch.catchUp();
    started(result);
    if (result.ok) await watch.keepUp();
  } finally {
    await watch.close();
  }
}

async function followHost(host: string, options: MachineOptions, started: OnStart): Promise<void> {
  const { sink, stop, say } = options;
  let shell: SshShell;

  // The watch outlives each connection, so a new connection resumes where the last one ended.
  const watch = new FileWatch({ ...options, host, files: remoteFiles((text) => shell.run(text)) });
  let failures = 0;
  let hasAdvised = false;
  do {
    shell = new SshShell(host, stop);
    try {
      await shell.run(SHELL_SETUP);
      const result = await watch.catchUp();
      if (failures > 0) sink.regain(host);
      if (failures > 0 && !result.ok) say(result.error);
      failures = 0;
      started(result);
      return result.ok ? await watch.keepUp() : undefined;
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      if (error.isNotInstalled) {
        return started(
          fail("Following HOST:PATH needs ssh, which is not in PATH. Install OpenSSH."),
        );
      }

      failures += 1;
      if (failures === 1) sink.lose(host, error.message);

      if (!hasAdvised && NEEDS_ANSWER.test(error.message)) {
        say(`Raftglass can't answer ssh's prompts. Make "ssh ${host}" work without one.`);
        hasAdvised = true;
      }

      started(ok(undefined));
    } finally {
      shell.close();
    }
  } while (await pauseAfterFailures(failures, stop));
}

export interface FollowTarget {
  /** `[USER@]HOST`, as it was written. Absent for this machine. */
  readonly host?: string;
  readonly path: string;
}

/**
 * Matches `[USER@]HOST:PATH`. User and host may have only plain characters, because ssh inserts
 * them into shell commands from its configuration.
 */
const REMOTE = /^((?:\w[\w.@+-]*@)?(?:\w[\w.-]*|\[[\da-f:.]+(?:%\w+)?\])):(.*)$/is;
const DRIVE = process.platform === "win32" ? /^[a-z]:/i : /^[a-z]:\\/i;

/** Parses what `--follow` is given: `PATH`, or `[USER@]HOST:PATH`. */
export function followTargetOf(word: string): Result<FollowTarget, string> {
  const name = displayText(word, 200);
  if (word === "") return fail("The path is empty.");
  if (word === "-") return fail("Stdin is always followed. Leave out --follow.");

  const [, host, path = ""] = REMOTE.exec(word) ?? [];
  if (host === undefined || DRIVE.test(word) || existsSync(word)) return ok({ path: word });
  if (path === "") return fail(`${name} has no path. Write HOST:PATH.`);

  if (/^(?:\d+$|\/\/)/.test(path)) {
    return fail(`${name} is an address. Write HOST:PATH, or leave out --follow for an exporter.`);
  }

  return ok({ host, path });
}
