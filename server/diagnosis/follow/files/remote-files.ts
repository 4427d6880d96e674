/** Reads the files of another host with what every POSIX system has: `sh`, `ls` and `dd`. */
import { posix } from "node:path";
import { type FileAccess, FileError, type FileStatus } from "./file-access.ts";
import { type ShellReply, shellWord } from "./ssh-shell.ts";

/** Each poll runs one `ls` on the host. */
const POLL_MS = 100;
const DD_BYTES = 4_096;
const PATHS_PER_LS = 200;
/** Matches a line of `ls`: inode, mode, links, owner, group, size, date and path. */
const LS_LINE = /^ *(\d+) +(\S)\S+ +\d+ +\S+ +\S+ +(\d+|\d+, *\d+) +(\S+ +\S+ +\S+) (.*)$/;

/**
 * The script that each remote shell runs first. It fixes the format of `ls`, and defines helpers.
 */
export const SHELL_SETUP = `
cd
LC_ALL=C; export LC_ALL
unset QUOTING_STYLE TIME_STYLE BLOCK_SIZE LS_BLOCK_SIZE CLICOLOR_FORCE
precisely=--full-time; ls -d $precisely . || precisely=
list() {
  [ -r "$1" ] && [ -x "$1" ] || { ls "$1/." >/dev/null; return 1; }
  for f in "$1"/* "$1"/.[!.]*; do
    if [ -d "$f" ] && [ ! -h "$f" ]; then printf 'd%s/' "\${f##*/}"
    elif [ -e "$f" ] || [ -h "$f" ]; then printf 'f%s/' "\${f##*/}"
    fi
  done
}
block() {
  dd if="$1" bs=${DD_BYTES} skip="$2" count="$3" 2>/dev/null && return
  echo; dd if="$1" bs=${DD_BYTES} skip="$2" count=1 2>&1 >/dev/null | grep dd:; return 1
}`;

export function remoteFiles(run: (command: string) => Promise<ShellReply>): FileAccess {
  const outputOf = async (command: string): Promise<Buffer> => {
    const { output, isSuccess } = await run(command);
    if (isSuccess) return output;
    throw fileErrorIn(String(output));
  };

  const ls = async (paths: readonly string[]): Promise<string> =>
    String((await run(`ls -dilnL $precisely ${paths.map(wordOf).join(" ")}`)).output);

  const stat = async (paths: readonly string[]): Promise<(FileStatus | FileError)[]> => {
    const output = await ls(paths);
    const listed = new Map(output.split("\n").flatMap(statusIn));
    const statuses: (FileStatus | FileError)[] = [];

    // Ask again for each path that is not listed: it can't be read, or `ls` has altered its name.
    for (const path of paths) {
      const known = listed.get(operandOf(path));
      const alone = known !== undefined || paths.length === 1 ? output : await ls([path]);
      statuses.push(known ?? statusIn(alone.split("\n")[0] ?? "")[0]?.[1] ?? fileErrorIn(alone));
    }

    return statuses;
  };

  return {
    paths: posix,
    pollMs: POLL_MS,
    async list(folder) {
      const entries = String(await outputOf(`list ${wordOf(folder)}`)).split("/");
      return entries
        .slice(0, -1)
        .map((text) => ({ name: text.slice(1), isFolder: text[0] === "d" }));
    },
    async stat(paths) {
      const statuses: (FileStatus | FileError)[] = [];
      for (let at = 0; at < paths.length; at += PATHS_PER_LS) {
        statuses.push(...(await stat(paths.slice(at, at + PATHS_PER_LS))));
      }
      return statuses;
    },
    async read(path, offset, length) {
      const skip = Math.floor(offset / DD_BYTES);
      const start = offset % DD_BYTES;
      const count = Math.ceil((start + length) / DD_BYTES);
      const blocks = await outputOf(`block ${wordOf(path)} ${skip} ${count}`);
      return blocks.subarray(start, start + length);
    },
    async realPath(path) {
      // Without `readlink -f`, a link is still followed, but not its rotated files.
      const { output, isSuccess } = await run(`readlink -f ${wordOf(path)}`);
      return isSuccess ? String(output).replace(/\n$/, "") : undefined;
    },
  };
}

/**
 * A path as a command's operand. The shell runs in the home folder, and a relative path gets `./`
 * so that it can't be taken for an option.
 */
function operandOf(path: string): string {
  return path.startsWith("/") ? path : `./${path.replace(/^~(?:\/|$)/, "")}`;
}

function wordOf(path: string): string {
  return shellWord(operandOf(path));
}

function statusIn(line: string): [operand: string, status: FileStatus][] {
  const [, id, type, size, date, operand = ""] = LS_LINE.exec(line) ?? [];
  if (id === undefined) return [];
  const kind = type === "-" ? "file" : type === "d" ? "folder" : "other";
  return [[operand, { kind, id, size: Number(size), stamp: `${id} ${size} ${date}` }]];
}

/**
 * Extracts the cause from output such as `ls: PATH: Permission denied`. If there is none, the file
 * was missing for a moment and has reappeared.
 */
function fileErrorIn(output: string): FileError {
  return new FileError(/: ([^:\n]+)\n?$/.exec(output.slice(-500))?.[1] ?? "No such file");
}
