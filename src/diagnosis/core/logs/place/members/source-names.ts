/** Names logs by their hosts and paths. Only logs of the same member get the same name. */
import { groupBy } from "#viewer/core/base/index.ts";

/** The lines of one member in one file. */
export interface LogSource {
  readonly file: string;
  /** The host that the lines name, or an empty string. */
  readonly host: string;
  /** An object shared by all sources whose lines identify the same member. */
  readonly identity: object | undefined;
  readonly from: number;
  readonly to: number;
}

const ENDING = /(?:-json)?\.(?:log|txt|json|ndjson|gz)(?:[.-]\d[\d.:T_Z-]*)?$/i;
/** The suffix that log rotation adds to a file name: a date, or `previous`. */
const ROTATED = /[-_.](?:previous|\d{8}|\d{4}-\d\d-\d\d)(?:\d*|[T_-][\d.:Z-]{6,})$/;
/** File names that any member's log may have. */
const GENERIC = new RegExp(
  String.raw`^(?:\d*|\.+|localhost|current|previous|rotated|logs?|var|messages|syslog|` +
    String.raw`stdout|stderr|paste|output|-|~|pfsd|meta)(?:\.\d+)?$`,
  "i",
);
/**
 * Program names. One names a member only if it sets it apart, as in `vault`, `vault2`, `vault3`.
 */
const PROGRAMS: ReadonlySet<string> = new Set([
  ..."etcd k3s rke2 dockerd consul nomad vault nats nats-server controller".split(" "),
  ..."nb sb ovsdb-server-nb ovsdb-server-sb".split(" "),
]);
/** A folder of `/var/log/pods`: the namespace, the pod and its id. */
const POD = /^[\w-]+_([\w.-]+)_(?:[0-9a-f]{32}|[0-9a-f]{1,8}(?:-[0-9a-f]+)+|[0-9a-f]{1,8})$/;

/** A name that ends in a number or a single letter, as members' names do: `node2`, `server-b`. */
const OF_MEMBER = /\d$|[-_][a-z]$/;

/** ssh's `USER@HOST:` before a path. A single letter doesn't match, since it is a Windows drive. */
const REMOTE = /^(?:[^@/:]+@)?(\[[^\]]+\]|[^/\\:]{2,}(?<!T\d\d)):(?!\d+$)(.*)/;

/**
 * Names each source after its host or path. A source gets no name if nothing there distinguishes it
 * from other members. `files` lists all files read, including those without Raft lines.
 */
export function namesOfSources(
  sources: readonly LogSource[],
  files: readonly string[],
): ReadonlyMap<LogSource, string> {
  const names = new Map<LogSource, string>();
  const shared = sharedParts(sources, files);

  const choices = new Map(
    sources.map((source) => {
      const isOnly = sources.length === 1 && files.length <= 1;
      const host = partsOf(source.host);
      const path = partsOf(source.file, isOnly);

      // Ignore a lone source's label that ends in a program's name: it is an image with its
      // registry.
      const all =
        sources.length > 1
          ? [...host, ...path]
          : [...(PROGRAMS.has(host[0] ?? "") ? [] : host), ...path].filter(
              (part) => !PROGRAMS.has(part),
            );

      const own = all.filter((part) => !shared.has(part));
      return [source, own.length > 0 ? own : all];
    }),
  );

  let unnamed = sources;
  for (let depth = 0; unnamed.length > 0; depth += 1) {
    const taken = new Set(names.values());
    unnamed = [...groupBy(unnamed, (source) => choices.get(source)?.[depth])].flatMap(
      ([name, same]) => {
        if (name === undefined) return [];
        // Prefer the folder to a program's name, as in `host-1/etcd.log` and `host-2/etcd.log`.
        const folders = new Set(same.map((source) => choices.get(source)?.[depth + 1]));
        const isProgram = PROGRAMS.has(name) && folders.size > 1;
        if (taken.has(name) || isProgram || areOfSeveral(same)) return same;
        for (const source of same) names.set(source, name);
        return [];
      },
    );
  }

  return names;
}

/** The parts that all paths share. They identify nobody, unless all paths belong to one member. */
function sharedParts(sources: readonly LogSource[], files: readonly string[]): ReadonlySet<string> {
  const [first, second] = sources;
  const isOneMember =
    second !== undefined &&
    first?.identity !== undefined &&
    sources.every(({ identity }) => identity === first.identity);

  const hosts = sources.flatMap(({ host }) => (host === "" ? [] : host));
  const [some = [], ...others] = (files.length > 1 ? files : [...new Set(hosts)]).map((path) =>
    partsOf(path),
  );
  if (isOneMember || others.length === 0) return new Set();

  const shared = some.filter((part) => others.every((parts) => parts.includes(part)));
  // A host that all sources share identifies nobody: it may run all members, or be the program's
  // name.
  const isOneHost =
    new Set(hosts).size === 1 && hosts.length === sources.length && hosts.length > 1;

  return new Set([...shared, ...(isOneHost ? hosts : [])]);
}

/**
 * The candidate names in a path, best first: the file, its folders, then the machine. With `isOnly`
 * there is no other path to compare with, so a folder counts only if it looks like a member's name,
 * unlike `Downloads`.
 */
function partsOf(path: string, isOnly = false): readonly string[] {
  const [, machine = "", rest = path] = REMOTE.exec(path) ?? [];
  const [file = "", ...folders] = rest.split(/[\\/]/).toReversed();
  const parts = [file, ...(isOnly ? memberFolderAmong(folders) : folders)].map(
    (part) => POD.exec(part)?.[1] ?? stemOf(part),
  );
  return [...parts, machine].filter((part) => !GENERIC.test(part));
}

/**
 * Picks a pod's folder, or the nearest non-generic one if it looks like a member's name. `folders`
 * must be innermost first.
 */
function memberFolderAmong(folders: readonly string[]): readonly string[] {
  const pod = folders.slice(0, 2).find((folder) => POD.test(folder));
  if (pod !== undefined) return [pod];
  const nearest = folders.find((folder) => !GENERIC.test(folder) && !PROGRAMS.has(folder)) ?? "";
  return OF_MEMBER.test(nearest) ? [nearest] : [];
}

function stemOf(name: string): string {
  const shorter = name.replace(ENDING, "").replace(ROTATED, "");
  return shorter === name ? name : stemOf(shorter);
}

function areOfSeveral(sources: readonly LogSource[]): boolean {
  const identities = new Set(sources.map(({ identity }) => identity));
  if (identities.size === 1 && !identities.has(undefined)) return false;

  identities.delete(undefined);
  if (identities.size > 1) return true;

  const isOneHost = sources.every(({ host }) => !GENERIC.test(host) && host === sources[0]?.host);
  if (isOneHost) return false;

  // Logs that overlap in time are from different members, since rotated logs follow each other.
  const byTime = sources.toSorted((a, b) => a.from - b.from);
  return byTime.some(({ from, to }, index) => {
    const before = byTime[index - 1];
    const isCopy = from === before?.from && to === before.to;
    return before !== undefined && from < before.to && !isCopy;
  });
}
