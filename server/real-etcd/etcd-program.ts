/**
 * Finds the `etcd` program, builds a member's command line, and reads from its log why it exited.
 */
import { execFile } from "node:child_process";
import { tmpdir } from "node:os";
import { basename } from "node:path";
import {
  type Result,
  countOf,
  displayText,
  fail,
  isObject,
  ok,
  parseJson,
} from "#viewer/core/base/index.ts";

export interface EtcdProgram {
  /** A path, or a name to look for on the PATH. */
  readonly path: string;
  readonly version: string;
}

const IS_WINDOWS = process.platform === "win32";
/** The variable that chooses the folder for temporary files. */
export const TEMP_VARIABLE: string = IS_WINDOWS ? "TEMP" : "TMPDIR";
const RELEASES = "an archive from https://github.com/etcd-io/etcd/releases";
const VERSION_TIMEOUT_MS = 20_000;

export function findEtcd(path: string): Promise<Result<EtcdProgram, string>> {
  const options = {
    env: etcdEnvironment(),
    timeout: VERSION_TIMEOUT_MS,
    killSignal: "SIGKILL",
  } as const;

  return new Promise<Result<EtcdProgram, string>>((resolve) => {
    execFile(path, ["--version"], options, (error, output) => {
      const version = /^etcd Version: (\d+\.\d+[\w.-]{0,20})/m.exec(output)?.[1];
      if (version !== undefined && isAtLeast(version, 3, 4)) {
        resolve(ok({ path, version }));
      } else {
        resolve(fail(`${whyUnfit(path, version, error?.code)}: ${howToGet(version)}.`));
      }
    }).stdin?.end();
  }).catch(() => fail(`${path} can't be run: ${howToGet()}.`));
}

/**
 * Advice on installing etcd. It omits the package managers if the etcd found is too old, because
 * that one probably came from them.
 */
function howToGet(oldVersion?: string): string {
  const hasPackage = !IS_WINDOWS && oldVersion === undefined;
  const ways = hasPackage ? `apt install etcd-server, brew install etcd, or ${RELEASES}` : RELEASES;
  return `install etcd 3.4 or later (${ways}), or give its path with --etcd PATH`;
}

function whyUnfit(path: string, version: string | undefined, code: unknown): string {
  if (version !== undefined) return `${path} is version ${version}, which is too old`;
  if (code === "ENOENT") {
    return path === basename(path) ? `${path} is not on the PATH` : `There is no ${path}`;
  }
  if (code === "EACCES") return `${path} is not a program that this user may run`;
  return `${path} doesn't answer --version as etcd does`;
}

function isAtLeast(version: string, major: number, minor: number): boolean {
  const [first = 0, second = 0] = version.split(".").map((part) => Number.parseInt(part, 10));
  return first > major || (first === major && second >= minor);
}

/**
 * The environment for etcd. It omits `ETCD_*`, which would set options, `*_PROXY`, which would
 * redirect peer traffic, and `RAFTGLASS_*`, which may hold a token and passwords.
 */
export function etcdEnvironment(own: NodeJS.ProcessEnv = process.env): NodeJS.ProcessEnv {
  const kept = Object.entries(own).filter(([name]) => !/^ETCD_|^RAFTGLASS_|_PROXY$/i.test(name));
  // etcd 3.4 refuses to start on Arm without this variable.
  const consent = process.arch === "arm64" && { ETCD_UNSUPPORTED_ARCH: "arm64" };
  return { ...Object.fromEntries(kept), ...consent };
}

export interface EtcdPace {
  readonly heartbeatMs: number;
  /**
   * The election timeout, which must last at least five heartbeats. Each member picks a random
   * timeout of up to twice this length.
   */
  readonly electionMs: number;
}

export interface MemberPlace {
  readonly name: string;
  readonly dataFolder: string;
  readonly clientUrl: string;
  /**
   * Where the member really listens for peers. They connect to `advertisedUrl`, which is our proxy.
   */
  readonly peerUrl: string;
  readonly advertisedUrl: string;
}

/** A member's command line. All other settings, such as pre-vote, keep that version's defaults. */
export function memberFlags(
  { version }: EtcdProgram,
  member: MemberPlace,
  cluster: { readonly members: readonly MemberPlace[]; readonly token: string },
  pace: EtcdPace,
): readonly string[] {
  const peers = cluster.members.map(({ name, advertisedUrl }) => `${name}=${advertisedUrl}`);
  return [
    `--name=${member.name}`,
    `--data-dir=${member.dataFolder}`,
    `--listen-client-urls=${member.clientUrl}`,
    `--advertise-client-urls=${member.clientUrl}`,
    // Keep web pages out. The gateway takes any page's writes, whatever `--cors` says.
    "--enable-grpc-gateway=false",
    `--cors=${member.clientUrl}`,
    `--host-whitelist=${new URL(member.clientUrl).hostname}`,
    `--listen-peer-urls=${member.peerUrl}`,
    `--initial-advertise-peer-urls=${member.advertisedUrl}`,
    `--initial-cluster=${peers.join(",")}`,
    `--initial-cluster-token=${cluster.token}`,
    `--heartbeat-interval=${pace.heartbeatMs}`,
    `--election-timeout=${pace.electionMs}`,
    // Use the default of etcd 3.6. Older versions take a snapshot only after 100,000 writes.
    ...(isAtLeast(version, 3, 6) ? [] : ["--snapshot-count=10000"]),
  ];
}

/** The disk space that one member needs: etcd preallocates two log files of 64 MB. */
export const MEMBER_BYTES = 135_000_000;

export function fullDiskSentence(members: number): string {
  const need = `at least ${(members * MEMBER_BYTES) / 1e6} MB for ${countOf(members, "member")}`;
  return `The disk of ${tmpdir()} is too full for etcd, which needs ${need}: free some space, or set ${TEMP_VARIABLE} to a folder on another disk.`;
}

export function saysDiskIsFull(log: string): boolean {
  return /no space left on device|disk quota exceeded|not enough space on the disk/i.test(log);
}

/**
 * Whether a member's log says that it was removed. "failed to find local ID" is the panic of a
 * removed member that is asked for its status.
 */
export function saysItWasRemoved(log: string): boolean {
  return /the member has been permanently removed from the cluster|failed to find local ID/.test(
    log,
  );
}

const FATAL_LINE = /"level":"(?:fatal|panic)"| C \| |^panic: |^flag provided but not defined/;
const QUOTE_LENGTH = 200;

/** The line of a member's log that says why it gave up, without its time; undefined if none does. */
export function fatalWordsIn(log: string): string | undefined {
  const line = log.split("\n").find((each) => FATAL_LINE.test(each));
  return line === undefined ? undefined : wordsOf(line);
}

export function lastWordsIn(log: string): string {
  return wordsOf(log.trimEnd().split("\n").at(-1) ?? "");
}

function wordsOf(line: string): string {
  const json = parseJson(line);
  const parts = isObject(json) ? [json["msg"], json["error"]] : [line.replace(/^.*? \| /, "")];
  return displayText(parts.filter((part) => typeof part === "string").join(": "), QUOTE_LENGTH);
}
