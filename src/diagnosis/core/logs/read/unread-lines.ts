/** Counts the Raft lines that could not be read, and records what was assumed about the others. */
import { shortened } from "./signs/sign-log.ts";
import { unwrap } from "./wrappers/unwrap.ts";
import { withoutRecord } from "./wrappers/cut-record.ts";
import { ownLine } from "#viewer/core/protocol/index.ts";
import { countOf, displayText, entryOf, groupBy, listOf } from "#viewer/core/base/index.ts";
import { RAFT_ONLY_WORDS } from "./search/raft-words.ts";
import type { LinePlace } from "./log-fact.ts";

export interface Unread {
  /** The first few unread lines. They may be from a newer version, oddly wrapped, or cut off. */
  readonly unread: readonly (LinePlace & { readonly text: string })[];
  readonly unreadCount: number;
  /** The times, as written, between which lines are missing; infinite if that is not known. */
  readonly missing: { readonly from: number; readonly to: number } | undefined;
  /** A sentence for each assumption. */
  readonly assumed: readonly string[];
  /** The assumptions without file names, for recordings. The zone's is left out: it has a field. */
  readonly assumedOfAll: readonly string[];
  readonly isYearAssumed: boolean;
  /** The files that continue after their last readable timestamp. */
  readonly undatedEnds: readonly string[];
  /** Sentences about the files that were skipped, or read only in part. */
  readonly skipped?: readonly string[];
}

const ORDER_CAVEAT = "The state depends on lines with the same time that may be out of order";

const LISTED = 20;
const FILES_NAMED = 3;

/** The sentence for each kind of assumption. `files` is a formatted list of file names. */
const ASSUMPTIONS = {
  year: (files: string, year: string) => `The times in ${files} have no year: ${year} was assumed.`,
  zone: (files: string) => `The times in ${files} have no zone, and are taken as written.`,
  alike: (files: string) => `The times in ${files} were taken to be in the zone of another log.`,
  order: (files: string) => `A date such as 1/2 in ${files} was read as January 2.`,
  boot: (files: string) =>
    `The times in ${files} count from the machine's start, and are shown as if that was in 1970.`,
  date: (files: string) =>
    `The times in ${files} have no date. They were read as of one day, or the next after midnight.`,
  time: (files: string) =>
    `Some lines about Raft in ${files} have no time, and were given that of a line nearby.`,
  undated: (files: string) => `The times of the last lines in ${files} could not be read.`,
  writer: (files: string, key: string) =>
    `The members in ${files} were told apart by "${displayText(key, 80)}", which is a guess.`,
  label: (files: string, key: string) =>
    `The lines in ${files} differ in "${displayText(key, 80)}". If that names their writers, ` +
    "pass each member's lines as a separate file.",
  wrapped: (files: string, width: string) =>
    `Many lines in ${files} end at ${width} characters, as if wrapped, and were joined with the next.`,
  unjoined: (files: string) =>
    `The longest line in ${files} may go on in the next one. If so, join them.`,
  sorted: (files: string) =>
    `The lines in ${files} are in alphabetical order, even where their times are equal or missing. ` +
    "If they went through sort, those with the same time may be out of order. Those without a time were not read.",
  alphabetical: (files: string) =>
    `The lines in ${files} are in alphabetical order. If they went through sort, those with the ` +
    "same time or without one may be out of order.",
  unordered: (files: string) =>
    `The lines in ${files} are not in the order of their times, and were sorted by time.`,
  newest: (files: string) =>
    `The lines in ${files} are newest first. Those with the same time may be out of order.`,
  unclear: (files: string) =>
    `The time goes back in ${files}. If its lines are newest first, those with the same time may ` +
    "be out of order.",
  picked: (files: string) =>
    `Lines in ${files} begin with a file's name, as grep prints them. Any that were left out may show a problem, or its end.`,
  page: (files: string) =>
    `The store had more lines than ${files}. See that you have all pages of the export.`,
  unclosed: (files: string) =>
    `The JSON in ${files} breaks off. That record and later ones may be missing.`,
  fields: (files: string) =>
    `Some messages in ${files} were read without the JSON around them, which may name their ` +
    "writers. Pass that JSON whole, as a separate file.",
  aside: (files: string) =>
    `Raft's words in the queries or keys of ${files} were not taken for lines of a log.`,
  late: (files: string) =>
    `JSON may hold 24 MB before its labels, or in columns. Some labels in ${files} were not ` +
    "used. Export a shorter period.",
  joined: (files: string) =>
    `Some lines in ${files} hold several messages, and were skipped. Put each on its own line.`,
  record: (files: string, limit: string) =>
    `A record may hold ${limit} lines, and some in ${files} have more.`,
  cut: (files: string) => `Long lines in ${files} are cut off. Save the log without a pager.`,
  length: (files: string, limit: string) =>
    `Only the first ${limit} of each line is read, and some lines in ${files} are longer.`,
} as const;

export type Assumption = keyof typeof ASSUMPTIONS;

/** The unread lines of one file. */
interface Tally {
  readonly lines: Unread["unread"][number][];
  count: number;
  missing?: NonNullable<Unread["missing"]>;
  /** The assumptions made about the file, each as its kind followed by its detail. */
  readonly assumed: Set<`${Assumption} ${string}`>;
  /**
   * True if an unread line is clearly Raft's, so the file is a member's log in an unknown format.
   */
  isOfRaft?: boolean;
}

export class UnreadLines {
  readonly files = new Map<string, Tally>();
  /** The number of unread lines, not counting those from other threads. */
  count = 0;

  of(isChosen: (file: string) => boolean): Unread {
    const files = [...this.files].filter(([file]) => isChosen(file));
    const pairs = files.flatMap(([file, own]) => [...own.assumed].map((key) => ({ key, file })));
    const made = [...groupBy(pairs, ({ key }) => key)];

    const assumed = made.map(([key, all]) => {
      const names = all.slice(0, FILES_NAMED).map(({ file }) => displayText(fileName(file), 200));
      const more = all.length > FILES_NAMED ? [countOf(all.length - FILES_NAMED, "more file")] : [];
      return sentenceOf(key, listOf([...names, ...more]));
    });

    const missing = files.flatMap(([, own]) => own.missing ?? []);
    return {
      unread: files.flatMap(([, { lines }]) => lines).slice(0, LISTED),
      unreadCount: files.reduce((sum, [, { count }]) => sum + count, 0),
      missing: missing[0] && missing.reduce(spanning),
      assumed,
      isYearAssumed: made.some(([key]) => key.startsWith("year ")),
      undatedEnds: pairs.flatMap(({ key, file }) => (key === "undated " ? file : [])),
      assumedOfAll: made.flatMap(([key]) => (key === "zone " ? [] : sentenceOf(key, "the logs"))),
    };
  }

  /**
   * Counts an unread line. `at` is its time, and `isKnown` says that a system's pattern fits it.
   */
  add(line: LinePlace & { readonly text: string }, at: number | undefined, isKnown = false): void {
    const own = this.#tallyOf(line.file);
    this.count += 1;
    own.count += 1;
    own.isOfRaft ||= isKnown || RAFT_ONLY_WORDS.test(line.text);
    if (own.lines.length < LISTED) own.lines.push({ ...line, text: quotable(line.text) });
    this.miss(line.file, at);
  }

  miss(file: string, at?: number): void {
    const own = this.#tallyOf(file);
    const span = { from: at ?? -Infinity, to: at ?? Infinity };
    own.missing = spanning(own.missing ?? span, span);
  }

  assume(kind: Assumption, file: string, detail = ""): void {
    if (kind === "cut" || kind === "unclosed") this.miss(file);
    this.#tallyOf(file).assumed.add(`${kind} ${detail}`);
  }

  has(kind: Assumption, file: string): boolean {
    return this.files.get(file)?.assumed.has(`${kind} `) === true;
  }

  /** Withdraws an assumption that later lines have made unnecessary. */
  retract(kind: Assumption, file: string): void {
    this.files.get(file)?.assumed.delete(`${kind} `);
  }

  #tallyOf(file: string): Tally {
    return entryOf(this.files, file, (): Tally => ({ lines: [], count: 0, assumed: new Set() }));
  }
}

function spanning(a: NonNullable<Unread["missing"]>, b: typeof a): typeof a {
  return { from: Math.min(a.from, b.from), to: Math.max(a.to, b.to) };
}

/** Shortens a record for quoting. The year is arbitrary, because the time isn't used. */
function quotable(record: string): string {
  return shortened(ownLine(shortened(record), withoutRecord(unwrap(record, 2_000).message)));
}

function sentenceOf(key: string, files: string): string {
  const [kind, ...detail] = key.split(" ");
  return ASSUMPTIONS[kind as Assumption](files, detail.join(" "));
}

/** The notes on unread lines and assumptions that go into a recording. They contain no paths. */
export function notesFor({ unreadCount, skipped = [], assumedOfAll }: Unread): readonly string[] {
  return [
    ...(unreadCount > 0 ? [`${countOf(unreadCount, "line")} about Raft could not be read.`] : []),
    ...(skipped.length > 0 ? ["Some files were skipped, or read only in part."] : []),
    ...assumedOfAll,
  ];
}

export function fileName(file: string): string {
  return file === "-" ? "stdin" : file;
}

/** “312 lines about Raft could not be read, such as etcd.log:7”, without a full stop. */
export function unreadSentence({
  unread: [first],
  unreadCount,
}: Pick<Unread, "unread" | "unreadCount">): string {
  if (first === undefined) return "Part of the logs could not be read";
  const place = `${displayText(fileName(first.file), 200)}:${first.line}`;
  const lines = `${countOf(unreadCount, "line")} about Raft could not be read`;
  return `${lines}${unreadCount === 1 ? ":" : ", such as"} ${place}`;
}

/** Whether lines may be missing between the times `from` and `to`. */
export function lacksLines(
  { missing }: Pick<Unread, "missing">,
  from: number,
  to = Infinity,
): boolean {
  return missing !== undefined && missing.to >= from && missing.from <= to;
}

/**
 * Returns the period in which a history may lack lines, and a caveat if that could change the
 * answer. `unowned` are lines about problems whose writer is unknown. Lines that are missing before
 * `lastWin`, the last election win, need no caveat.
 */
export function lackIn(
  logs: Unread & { readonly isOrderAssumed: boolean },
  unowned: readonly LinePlace[],
  lastWin = -Infinity,
): Pick<Unread, "missing"> & { readonly caveat: string | undefined } {
  const caveat = "Some lines tell of a problem, but not who wrote them";
  if (unowned.length > 0) return { missing: { from: -Infinity, to: Infinity }, caveat };
  if (logs.isOrderAssumed) return { missing: logs.missing, caveat: ORDER_CAVEAT };
  if (!lacksLines(logs, lastWin)) return { missing: logs.missing, caveat: undefined };
  // Strip the folders, because the caveat is stored in recordings, which contain no paths.
  const unread = logs.unread.map((each) => ({ ...each, file: each.file.replace(/.*[/\\]/, "") }));
  return { missing: logs.missing, caveat: unreadSentence({ ...logs, unread }) };
}
