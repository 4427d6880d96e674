/** Whole lines of a log as bytes. Most have no word that matters, and are never decoded. */
import type { LogSystem } from "../log-fact.ts";
import { ANY_SYSTEM, SYSTEMS } from "../systems/index.ts";
import { type FoundLines, type MarkedWords, WordSearch } from "./word-search.ts";
import { memoizeWeak } from "../../../../../core/base/index.ts";

/** Each system has a bit, by its place in `SYSTEMS`; these follow. */
const bit = (place: number): number => 1 << (SYSTEMS.length + place);
const ALL_SYSTEMS = bit(0) - 1;

export const MARK = {
  /** It has a word of a system, and must be parsed. */
  raft: ALL_SYSTEMS,
  /** It may tell of a problem. */
  sign: bit(0),
  warning: bit(1),
  errorField: bit(2),
  /** The lines must be cut or joined first, which is done to their text. */
  irregular: bit(3),
  cut: bit(4),
  /** It names Raft as its module. */
  module: bit(5),
} as const;

/** We put this in place of the rest of a line that a pager has cut off. */
export const CUT_MARK = " [cut off]";

/** Words in the lines that say whose log follows. */
export const HEADER_WORDS = ["ok: [", "==> ", "= START logs", " | rc="];

/** These give the year: journald's first line, and one of `systemctl status`. */
const JOURNAL_WORDS = ["Logs begin", "Journal begins", "Active: "];
/** A message that journald wrote as an array of bytes may have any word. */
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
    // `systemctl status` says so below its lines.
    [MARK.cut, [CUT_MARK, "were ellipsized"]],
    [MARK.errorField, ['rror":"']],
    [MARK.irregular, ["\r", '}{"', "stderr P ", "stdout P ", ...HEADER_WORDS]],
  ];
}

let shared: WeakRef<WordSearch> | undefined;

/** Its tables take 8 MB, and are freed when no open file holds it. */
export function wordSearch(): WordSearch {
  let search = shared?.deref();
  if (search === undefined) {
    search = new WordSearch(allWords());
    shared = new WeakRef(search);
  }
  return search;
}

export const DECODER = new TextDecoder();

export class LineBlock {
  /** Each line has its line end. */
  readonly bytes: Uint8Array;
  readonly view: DataView;
  readonly found: FoundLines;

  constructor(lines: Uint8Array | string, search = wordSearch()) {
    const bytes = typeof lines === "string" ? new TextEncoder().encode(lines) : lines;
    // Node's buffers are a subclass, and code that sees both kinds is slower.
    this.bytes = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    this.found = search.linesIn(this.bytes);
  }

  text(from: number, to: number): string {
    return DECODER.decode(this.bytes.subarray(Math.max(0, from), to));
  }
}

const subsetsOf = memoizeWeak((): (readonly LogSystem[])[] => []);

/** Those of the systems whose words a line has. */
export function systemsMarked(marks: number, among: readonly LogSystem[]): readonly LogSystem[] {
  const subsets = subsetsOf(among);
  const key = marks & ALL_SYSTEMS;
  subsets[key] ??= among.filter((system) => (marks & (1 << SYSTEMS.indexOf(system))) !== 0);
  return subsets[key];
}
