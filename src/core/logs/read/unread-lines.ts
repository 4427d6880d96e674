/** Counts the lines about Raft that could not be read, and what had to be assumed of the others. */
import { shortened } from "./signs/sign-log.ts";
import { unwrap } from "./wrappers/unwrap.ts";
import { withoutRecord } from "./wrappers/cut-record.ts";
import { ownLine } from "../../stream/protocol/index.ts";
import { countOf, displayText, listOf } from "../../base/index.ts";
import type { LinePlace } from "./log-fact.ts";

export interface Unread {
  /** The first of them: of a newer version, in an unknown wrapper, or cut off. */
  readonly unread: readonly (LinePlace & { readonly text: string })[];
  readonly unreadCount: number;
  /** The times, as written, between which lines are missing; infinite if that is not known. */
  readonly missing: { readonly from: number; readonly to: number } | undefined;
  /** A sentence for each assumption. */
  readonly assumed: readonly string[];
  /** The same without the names of files, for a recording. That has its own field for the zone. */
  readonly assumedOfAll: readonly string[];
  /** Sentences about the files that were skipped, or read only in part. */
  readonly skipped?: readonly string[];
}

const ORDER_CAVEAT = "The state depends on lines with the same time that may be out of order";

const LISTED = 20;
const FILES_NAMED = 3;

/** `files`: the names, as a list. */
const ASSUMPTIONS = {
  year: (files: string, year: string) => `The times in ${files} have no year: ${year} was assumed.`,
  zone: (files: string) => `The times in ${files} have no zone, and are taken as written.`,
  order: (files: string) => `A date such as 1/2 in ${files} was read as January 2.`,
  boot: (files: string) =>
    `The times in ${files} count from the machine's start, and are shown as if that was in 1970.`,
  time: (files: string) =>
    `Some lines about Raft in ${files} have no time, and were given that of a line nearby.`,
  writer: (files: string, key: string) =>
    `The members in ${files} were told apart by "${displayText(key, 80)}", which is a guess.`,
  label: (files: string, key: string) =>
    `The lines in ${files} differ in "${displayText(key, 80)}". If that names their writers, ` +
    "pass each member's lines as a separate file.",
  wrapped: (files: string, width: string) =>
    `The lines in ${files} look wrapped after ${width} characters, and were joined.`,
  unjoined: (files: string) =>
    `The longest line in ${files} may go on in the next one. If so, join them.`,
  sorted: (files: string) =>
    `The lines in ${files} look sorted as text: those with the same time may be out of order, ` +
    "and those without a time were skipped.",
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
    `The lines in ${files} look picked by grep. Those left out may show a problem, or its end.`,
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

interface PackedUnread extends Pick<Unread, "unread" | "unreadCount" | "missing"> {
  readonly files: ReadonlyMap<`${Assumption} ${string}`, ReadonlySet<string>>;
}

export class UnreadLines {
  count = 0;
  readonly #lines: (LinePlace & { readonly text: string })[] = [];
  #missing: Unread["missing"];
  /** The files of each assumption, by its kind and its detail. */
  readonly #assumed = new Map<`${Assumption} ${string}`, Set<string>>();

  get result(): Unread {
    const made = [...this.#assumed].filter(([, all]) => all.size > 0);
    const assumed = made.map(([key, all]) => {
      const names = [...all].slice(0, FILES_NAMED).map((file) => displayText(fileName(file), 200));
      const more = all.size > FILES_NAMED ? [countOf(all.size - FILES_NAMED, "more file")] : [];
      return sentenceOf(key, listOf([...names, ...more]));
    });
    const assumedOfAll = made.flatMap(([key]) =>
      key === "zone " ? [] : sentenceOf(key, "the logs"),
    );
    return {
      unread: this.#lines,
      unreadCount: this.count,
      missing: this.#missing,
      assumed,
      assumedOfAll,
    };
  }

  pack(): PackedUnread {
    const { unread, unreadCount, missing } = this.result;
    return { unread, unreadCount, missing, files: this.#assumed };
  }

  absorb({ unread, unreadCount, missing, files }: PackedUnread): void {
    this.count += unreadCount;
    this.#lines.push(...unread.slice(0, LISTED - this.#lines.length));
    if (missing !== undefined) for (const at of [missing.from, missing.to]) this.miss(at);
    for (const [key, own] of files)
      this.#assumed.set(key, new Set([...(this.#assumed.get(key) ?? []), ...own]));
  }

  /** `at`: its time, if that is known. */
  add(line: LinePlace & { readonly text: string }, at: number | undefined): void {
    this.count += 1;
    if (this.#lines.length < LISTED) this.#lines.push({ ...line, text: quotable(line.text) });
    this.miss(at);
  }

  miss(at: number | undefined): void {
    const { from = Infinity, to = -Infinity } = this.#missing ?? {};
    this.#missing = { from: Math.min(from, at ?? -Infinity), to: Math.max(to, at ?? Infinity) };
  }

  assume(kind: Assumption, file: string, detail = ""): void {
    const key = `${kind} ${detail}` as const;
    if (kind === "cut" || kind === "unclosed") this.miss(undefined);
    this.#assumed.set(key, (this.#assumed.get(key) ?? new Set<string>()).add(file));
  }

  /** A later line has told it. */
  retract(kind: Assumption, file: string): void {
    this.#assumed.get(`${kind} `)?.delete(file);
  }
}

/** Its time is not needed, so any year will do. */
function quotable(record: string): string {
  return shortened(ownLine(shortened(record), withoutRecord(unwrap(record, 2_000).message)));
}

function sentenceOf(key: string, files: string): string {
  const [kind, ...detail] = key.split(" ");
  return ASSUMPTIONS[kind as Assumption](files, detail.join(" "));
}

/** What a recording keeps of all this. It names no folders. */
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

/** Whether lines are missing that may have been written in this time. */
export function lacksLines(
  { missing }: Pick<Unread, "missing">,
  from: number,
  to = Infinity,
): boolean {
  return missing !== undefined && missing.to >= from && missing.from <= to;
}

/**
 * What a history lacks. `unowned`: lines about problems whose writers are not known. The `caveat`
 * says so, if what is missing may be later than the `lastWin`.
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
  // Recordings carry it, and they name no folders.
  const unread = logs.unread.map((each) => ({ ...each, file: each.file.replace(/.*[/\\]/, "") }));
  return { missing: logs.missing, caveat: unreadSentence({ ...logs, unread }) };
}
