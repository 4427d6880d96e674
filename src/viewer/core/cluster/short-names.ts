/** Short names for many nodes: without the part that all names share, and cut if still long. */
import { displayText } from "../base/index.ts";
import { type NamedNode, nameOf } from "./cluster-node.ts";
import { type CutName, nameCutter } from "./cut-names.ts";

export interface ShortNames {
  /** The short name of each node, by uuid. The names are safe to display. */
  readonly names: ReadonlyMap<string, string>;
  /** The common prefix and suffix that were removed from all names. */
  readonly prefix: string;
  readonly suffix: string;
  /** Cuts one of the short names further. */
  readonly cut: CutName;
}

/** How many characters of a name are read. A hostile name can be a megabyte long. */
const LENGTH_READ = 200;
/** Names that are no longer than this stay whole. */
const SHORT_ENOUGH = 12;
/** The longest short name, in characters. */
const LONGEST = 24;
const SEPARATOR = /[\p{Punctuation}\p{Separator}\p{Symbol}]/u;

/**
 * Shortens the names of these nodes. A node without a name gets the beginning of its uuid, and is
 * ignored when the shared prefix and suffix are found.
 */
export function shortNodeNames(nodes: Iterable<NamedNode>, longest = LONGEST): ShortNames {
  const names = new Map<string, string>();
  const named: [uuid: string, name: string][] = [];
  const unnamed: string[] = [];
  let isLong = false;
  for (const node of nodes) {
    const own = displayText(node.commonName.trim(), LENGTH_READ);
    const name = node.distinctName ?? own;
    isLong ||= own.length > SHORT_ENOUGH;
    names.set(node.uuid, nameOf(node));
    if (name !== "") {
      named.push([node.uuid, name]);
    } else {
      unnamed.push(nameOf(node));
    }
  }

  const all = [...new Set(named.map(([, name]) => name))];
  // Strip the suffix first, so that etcd-0.etcd.local becomes etcd-0.
  const suffix = isLong ? sharedSuffix(all) : "";
  const prefix = isLong
    ? sharedPrefix(all.map((name) => name.slice(0, name.length - suffix.length)))
    : "";
  const rests = all.map((name) => name.slice(prefix.length, name.length - suffix.length));
  const cut = nameCutter(() => [...rests, ...unnamed]);
  const uncut = new Map<string, string>();
  for (const [uuid, name] of named) {
    const rest = name.slice(prefix.length, name.length - suffix.length);
    const short = cut(rest, longest);
    names.set(uuid, short);
    if (short !== rest) uncut.set(short, rest);
  }

  // To cut further, start from the uncut name: two short names may differ only in where they were
  // cut.
  const cutFurther: CutName = (name, letters) =>
    name.length <= letters ? name : cut(uncut.get(name) ?? name, letters);
  return { names, prefix, suffix, cut: cutFurther };
}

/** Finds the common prefix up to a separator, without reducing any name to a bare number. */
function sharedPrefix(names: readonly string[]): string {
  const shared = commonStart(names);
  for (let end = shared.length; end > 0; end--) {
    const rests = names.map((name) => name.slice(end));
    if (SEPARATOR.test(shared[end - 1] ?? "") && rests.every(isName)) return shared.slice(0, end);
  }
  return "";
}

function sharedSuffix(names: readonly string[]): string {
  const shared = reversed(commonStart(names.map(reversed)));
  for (let start = 0; start < shared.length; start++) {
    const length = shared.length - start;
    const rests = names.map((name) => name.slice(0, name.length - length));
    if (SEPARATOR.test(shared[start] ?? "") && rests.every(isName)) return shared.slice(start);
  }
  return "";
}

function isName(text: string): boolean {
  return /\p{Letter}/u.test(text);
}

function commonStart([first = "", ...others]: readonly string[]): string {
  if (others.length === 0) return "";
  let length = first.length;
  for (const other of others) {
    length = Math.min(length, other.length);
    let same = 0;
    while (same < length && other[same] === first[same]) same++;
    length = same;
  }
  return first.slice(0, length);
}

/** Reverses by UTF-16 unit, which is enough to compare separators and whole names. */
function reversed(text: string): string {
  return text.split("").toReversed().join("");
}
