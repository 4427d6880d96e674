/** A block of whole log lines, kept as bytes. Most have no search word, and are never decoded. */
import type { LogSystem } from "../log-fact.ts";
import { ANY_SYSTEM, SYSTEMS } from "../systems/index.ts";
import { type FoundLines, type MarkedWords, WordSearch } from "./word-search.ts";
import { memoizeWeak } from "#viewer/core/base/index.ts";

/** The bit for a mark. The lowest bits are taken by the systems, in the order of `SYSTEMS`. */
const bit = (place: number): number => 1 << (SYSTEMS.length + place);
const ALL_SYSTEMS = bit(0) - 1;

export const MARK = {
  /** The line has a search word of some system, and must be parsed. */
  raft: ALL_SYSTEMS,
  /** The line may report a problem. */
  sign: bit(0),
  warning: bit(1),
  errorField: bit(2),
  /** The block must be decoded, and its lines split or joined, before it can be read. */
  irregular: bit(3),
  cut: bit(4),
  /** The line comes from a module or logger called Raft. */
  module: bit(5),
  /** The line is fatal, and a Java stack trace may follow it. */
  trace: bit(6),
} as const;

/** We put this in place of the rest of a line that a pager has cut off. */
export const CUT_MARK = " [cut off]";

/** Search words for header lines, which name the file, pod or host of the lines below. */
export const HEADER_WORDS = ["ok: [", "==> ", "= START logs", " | rc="];

/** Search words for the lines of journalctl and `systemctl status` that give the year. */
const JOURNAL_WORDS = ["Logs begin", "Journal begins", "Active: "];
/** Search words for messages that journald wrote as byte arrays, which could hide any word. */
const BYTES_WORDS = ['MESSAGE":[', 'MESSAGE": [', 'MESSAGE" : ['];
const WARNING_WORDS = [
  ..."warn error [erro fatal panic WRN WARN ERR EROR FATAL FTL CRIT EMER".split(" "),
  ...["Warn", "Error", "Fatal"].flatMap((level) => [`<${level}`, `[${level}`]),
  ...["W", "E", "C", "F"].flatMap((level) => [`${level} |`, `${level}# #:`]),
];
/** Some programs log these errors without a level, or as information. */
export const FAILURES = [
  "connection refused",
  "no such host",
  "i/o timeout",
  "no route to host",
  "context timed out",
  "handshake failed",
  "x509: ",
  "etcdserver: no leader",
  "raft::errc::timeout",
  "skip campaign",
  "code = Unavailable",
  "code = DeadlineExceeded",
];

function allWords(): readonly MarkedWords[] {
  const signWords = ({ signs = [] }: Pick<LogSystem, "signs">): readonly string[] =>
    signs.flatMap(({ words }) => words);

  return [
    ...SYSTEMS.flatMap((system, place): readonly MarkedWords[] => [
      [1 << place, system.words],
      [(1 << place) | MARK.sign, signWords(system)],
    ]),
    [ALL_SYSTEMS | MARK.sign, signWords({ signs: ANY_SYSTEM })],
    [ALL_SYSTEMS, JOURNAL_WORDS],
    [ALL_SYSTEMS | MARK.sign, BYTES_WORDS],
    [MARK.warning, [...WARNING_WORDS, ...FAILURES]],
    [ALL_SYSTEMS, ["Suffrage:", "voters=("]],
    [
      MARK.module,
      ["raft: ", 'raft"', "|raft|", "RAFT [", "raft - ", "[raft]", "raft_server", "[RaftManager"],
    ],
    [ALL_SYSTEMS, [">\n"]],
    // `systemctl status` prints "were ellipsized" below lines that it has shortened.
    [MARK.cut, [CUT_MARK, "were ellipsized"]],
    [MARK.trace, ["fatal fault", "fatal exception"]],
    [MARK.errorField, ['rror":"']],
    [MARK.irregular, ["\r", '}{"', "stderr P ", "stdout P ", ...HEADER_WORDS]],
  ];
}

let shared: WordSearch | WeakRef<WordSearch> | undefined;

/** Returns the shared word search. It takes 10 MB and is slow to build, so it is kept. */
export function wordSearch(): WordSearch {
  const search = shared instanceof WeakRef ? shared.deref() : shared;
  if (search !== undefined) return search;

  shared = new WordSearch(allWords());
  return shared;
}

/** Lets the word search be freed once no open file has it. */
export function releaseWordSearch(): void {
  if (shared instanceof WordSearch) shared = new WeakRef(shared);
}

export const DECODER = new TextDecoder();

export class LineBlock {
  /** The lines in UTF-8, each ending with a newline. */
  readonly bytes: Uint8Array;
  readonly view: DataView;
  readonly found: FoundLines;

  constructor(lines: Uint8Array | string, search = wordSearch()) {
    const bytes = typeof lines === "string" ? new TextEncoder().encode(lines) : lines;
    // Convert a Node Buffer to a plain Uint8Array: code that sees both classes runs slower.
    this.bytes = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    this.found = search.linesIn(this.bytes);
  }

  text(from: number, to: number): string {
    return DECODER.decode(this.bytes.subarray(Math.max(0, from), to));
  }
}

const subsetsOf = memoizeWeak((): (readonly LogSystem[])[] => []);

/** The systems in `among` whose search words a line contains, according to its `marks`. */
export function systemsMarked(marks: number, among: readonly LogSystem[]): readonly LogSystem[] {
  const subsets = subsetsOf(among);
  const key = marks & ALL_SYSTEMS;
  subsets[key] ??= among.filter((system) => (marks & (1 << SYSTEMS.indexOf(system))) !== 0);
  return subsets[key];
}
