/**
 * The cluster's temporary folder and its processes, none of which may outlive this process. No
 * code of ours runs after a SIGKILL, so a watchdog process holds a pipe from us. The system closes
 * that pipe however we end, and the watchdog then kills the members and removes the folder. In
 * case the watchdog is killed too, Linux is also asked to kill each member when we end.
 */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { mkdtemp, rm, statfs } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, resolve as resolvePath } from "node:path";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import {
  MEMBER_BYTES,
  TEMP_VARIABLE,
  etcdEnvironment,
  fullDiskSentence,
  saysDiskIsFull,
} from "./etcd-program.ts";

/**
 * The watchdog's script. Each line on its stdin lists the running members' process ids. It is a
 * shell script, and its command line doesn't name the folder, so it survives when somebody kills
 * every `node` or `raftglass` by name.
 */
const WATCHDOG = `
trap '' INT TERM HUP
pids=
while read -r line; do pids=$line; done
for pid in $pids; do kill -s KILL -- "-$pid"; done
for attempt in 1 2 3; do rm -rf -- "$FOLDER" && break; sleep 1; done`;

/** The watchdog's script for Windows, which has no POSIX shell and no process groups. */
const WINDOWS_WATCHDOG = `
let pids = [];
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => {});
const lines = require("node:readline").createInterface({ input: process.stdin });
lines.on("line", (line) => (pids = line.split(" ").filter(Boolean)));
lines.on("error", () => lines.close());
lines.on("close", () => {
  for (const pid of pids) {
    try {
      process.kill(Number(pid), "SIGKILL");
    } catch {}
  }
  require("node:fs").rm(process.env.FOLDER, { recursive: true, force: true, maxRetries: 10 }, () => {});
});`;

/** Options for util-linux's `setpriv`, which make Linux kill its program when our process exits. */
const DIE_WITH_US = ["--pdeathsig", "KILL", "--"];

/** How many characters are kept from the end of a member's log, to explain why it exited. */
const LOG_LENGTH = 32_768;

export const CAN_FREEZE: boolean = process.platform !== "win32";

export interface MemberProcess {
  /** Undefined if the program could not be run. */
  readonly pid: number | undefined;
  /** Resolves with the last part of the log when the process has exited. */
  readonly ended: Promise<string>;
  readonly kill: () => void;
  /** Suspends or resumes the process. Call this only if `CAN_FREEZE` is true. */
  readonly setFrozen: (isFrozen: boolean) => void;
  /**
   * Whether the process is suspended. Only Linux reveals that somebody else has suspended it; on
   * other systems such a member just falls silent.
   */
  readonly isFrozen: () => boolean;
}

export interface Workspace {
  readonly folder: string;
  /** Runs a program with `folder` as its working directory. */
  readonly run: (program: string, flags: readonly string[]) => MemberProcess;
  readonly close: () => Promise<void>;
}

export async function openWorkspace(members: number): Promise<Result<Workspace, string>> {
  const hasSetpriv = await canSetDeathSignal();
  const made = await makeFolder(members);
  if (!made.ok) return made;

  const folder = made.value;
  const isWindows = process.platform === "win32";
  const script = isWindows ? ["-e", WINDOWS_WATCHDOG] : ["-c", WATCHDOG];

  const watchdog = spawn(isWindows ? process.execPath : "/bin/sh", script, {
    // In its own process group, the watchdog survives a signal that is sent to our group.
    detached: true,
    windowsHide: true,
    stdio: ["pipe", "ignore", "ignore"],
    env: { ...etcdEnvironment(), NODE_OPTIONS: "", FOLDER: folder },
  });

  const watchdogEnded = endOf(watchdog);
  watchdog.stdin.on("error", () => {});
  const running = new Set<MemberProcess>();

  const tellWatchdog = (): void => {
    const pids = [...running].flatMap(({ pid }) => pid ?? []);
    watchdog.stdin.write(`${pids.join(" ")}\n`);
  };

  return ok({
    folder,
    run(program, flags) {
      const path = program === basename(program) ? program : resolvePath(program);
      const member = hasSetpriv
        ? runMember("setpriv", [...DIE_WITH_US, path, ...flags], folder)
        : runMember(path, flags, folder);
      running.add(member);
      tellWatchdog();

      void member.ended.then(() => {
        running.delete(member);
        tellWatchdog();
      });

      return member;
    },
    async close() {
      for (const member of running) member.kill();
      await Promise.all([...running].map(({ ended }) => ended));
      watchdog.stdin.end();
      await watchdogEnded;
      // Remove the folder here too, in case somebody has killed the watchdog.
      await rm(folder, { recursive: true, force: true, maxRetries: 10 });
    },
  });
}

/** Tests whether `setpriv --pdeathsig` works. BusyBox and older versions lack that option. */
function canSetDeathSignal(): Promise<boolean> {
  if (process.platform !== "linux") return Promise.resolve(false);
  return new Promise((resolve) => {
    const options = { env: etcdEnvironment() };
    execFile("setpriv", [...DIE_WITH_US, "true"], options, (error) => resolve(error === null));
  });
}

async function makeFolder(members: number): Promise<Result<string, string>> {
  try {
    const { bavail, bsize } = await statfs(tmpdir());
    if (bavail * bsize < members * MEMBER_BYTES) return fail(fullDiskSentence(members));
    return ok(await mkdtemp(resolvePath(tmpdir(), "raftglass-etcd-")));
  } catch (error) {
    if (saysDiskIsFull(String(error))) return fail(fullDiskSentence(members));
    return fail(
      `No folder can be made in ${tmpdir()}: set ${TEMP_VARIABLE} to one that you may write to.`,
    );
  }
}

function runMember(program: string, flags: readonly string[], cwd: string): MemberProcess {
  // In its own process group, the member doesn't get our Ctrl-C. Killing the group also kills etcd
  // if `program` is a wrapper script.
  const child = spawn(program, flags, {
    cwd,
    detached: true,
    windowsHide: true,
    stdio: ["ignore", "ignore", "pipe"],
    env: etcdEnvironment(),
  });

  const { pid } = child;
  let log = "";
  let hasExited = false;
  const append = (text: string): void => {
    log = (log + text).slice(-LOG_LENGTH);
  };

  const send = (signal: NodeJS.Signals): void => {
    if (pid === undefined || hasExited) return;
    try {
      process.kill(process.platform === "win32" ? pid : -pid, signal);
    } catch {
      // The process has just exited.
    }
  };

  const kill = (): void => send("SIGKILL");
  // True between our SIGSTOP and the system's confirmation, so that the member counts as frozen at
  // once.
  let isStopping = false;

  const setFrozen = (shallStop: boolean): void => {
    isStopping = shallStop;
    send(shallStop ? "SIGSTOP" : "SIGCONT");
  };

  const isFrozen = (): boolean => {
    if (!isStopped(pid)) return isStopping;
    isStopping = false;
    return true;
  };

  child.stderr.setEncoding("utf8").on("data", append);
  child.on("error", ({ message }) => append(message));

  child.on("exit", () => {
    kill();
    hasExited = true;
  });

  return { pid, kill, ended: endOf(child).then(() => log), setFrozen, isFrozen };
}

function endOf(child: ChildProcess): Promise<void> {
  return new Promise((resolve) => {
    child.on("close", () => resolve()).on("error", () => resolve());
  });
}

function isStopped(pid: number | undefined): boolean {
  if (process.platform !== "linux") return false;
  try {
    return /\) T [^)]*$/.test(readFileSync(`/proc/${pid}/stat`, "latin1"));
  } catch {
    return false;
  }
}
