/** Groups a folder's files into logs by their names, and orders each log's rotated files. */
import { groupBy } from "#viewer/core/base/index.ts";

/** The endings of compressed files, including `.tmp`, into which kubelet compresses. */
const COMPRESSED = /\.(?:gz|xz|bz2|zst|tmp)$/;
const DATE = String.raw`(?:20\d\d-?[01]\d-?[0-3]\d(?:[T_.-]?\d[\d.:_Z-]*)?|1\d{18})`;
/** Matches rotated names with a suffix: `x.log.1`, `x.log-20260131`, `x.log.old`. */
const SUFFIX = new RegExp(String.raw`^(.+?)(?:\.(\d{1,4})|[._-]${DATE}|\.old|\.bak)$`);
/**
 * Matches rotated names with a date inside, such as etcd's `x-2026-01-31T12-00-00.000.log` and
 * Consul's `x-1769860800000000000.log`.
 */
const INFIX = new RegExp(String.raw`^(.+?)[._-]${DATE}(\.[a-z]+)$`);
const LOG_ENDING = /\.(?:log|out|err)$/i;
const TEXT_ENDING = /\.(?:txt|json|jsonl|ndjson)$/i;

export function hasLogEnding(name: string): boolean {
  return LOG_ENDING.test(name);
}

/** The files of each log, oldest first, keyed by the name of its current file. */
export function logsAmong(names: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const all = new Set(names);
  const files = names.map((name) => parse(name, all));
  files.sort((a, b) => b.age - a.age || (a.name < b.name ? -1 : 1));
  const logs = [...groupBy(files, ({ log }) => log)];
  return new Map(logs.map(([log, same]) => [log, same.map(({ name }) => name)]));
}

interface RotatedName {
  readonly name: string;
  readonly log: string;
  /**
   * Greater for older files. Files with a date in their name all have the same age, and sort by
   * name.
   */
  readonly age: number;
}

function parse(name: string, all: ReadonlySet<string>): RotatedName {
  const plain = name.replace(COMPRESSED, "");
  const [, stem, number = "0"] = SUFFIX.exec(plain) ?? [];
  // `node.1` and `node.2` are two members, unless there is a `node`.
  if (stem !== undefined && (LOG_ENDING.test(stem) || TEXT_ENDING.test(stem) || all.has(stem))) {
    return { name, log: stem, age: Number(number) };
  }
  const log = plain.replace(INFIX, "$1$2");
  return { name, log, age: log === name ? -1 : 0 };
}
