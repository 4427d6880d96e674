/**
 * Reads a JSON document line by line, and emits its log records. Records are buffered until the
 * document ends, because their labels may come later. If the buffer fills up, the oldest are
 * emitted early.
 */
import { RAFT_WORDS } from "../../search/raft-words.ts";
import type { Assumption } from "../../unread-lines.ts";
import { rowsIn } from "./columns.ts";
import {
  type JsonLevel,
  type JsonPath,
  type RecordTaker,
  levelOf,
  writePart,
  writeRecords,
} from "./document-records.ts";
import { type JsonContainer, type JsonPart, closedPart, plainPart } from "./json-parts.ts";
import { TOKEN, asList, endsInText, valueOf, withCutMark } from "./json-tokens.ts";

export const LOG_LINE = /^[^"]{0,80}\d:\d\d:\d\d/;
/** A prefix such as `["db1"] ` before a line of text. It only looks like the start of JSON. */
export const QUOTED_PREFIX = /^\s*\["[^[\]\\]{0,300}"\]:?\s+[^\s,\]}]/;
const OPENING = /^\s*(?:\{\s*(?:"|$)|\[\s*(?:["[{]|[\d.]+,|$))/;
/** What Ansible prints before the result of a task or a command: its host, and a loop's item. */
export const TASK_RESULT = new RegExp(
  String.raw`^(?:(?:ok|changed|fatal|failed): \[([^\]\s]{1,253})|(\S{1,253}) \| [A-Z]+!?(?= =>))` +
    String.raw`(?:[^(]{1,300}\(item=([\w./@-]{1,253})\))?.*? => (?=\{(?:"|$))`,
);
/** An Ansible loop item that repeats an earlier result with its whole output, and is skipped. */
const LONG_ITEM = /^ok: \[\S{1,253}\] => \(item=\{'(?!.*\) => \{")/;
/** A list without log lines that has more characters than this is taken for a column of labels. */
const COLUMN_LETTERS = 100_000;
/**
 * The keys with which CloudWatch, Google and Datadog point to a next page of results. Elasticsearch
 * and Logs Insights give the total number of hits instead.
 */
const NEXT_PAGE = /^\.(?:next(?:Page)?Token|meta\.page\.after)$/i;
const DEPTH_LIMIT = 100;
/** How many of an open container's last parts are examined to see if it holds several records. */
const LATEST_PARTS = 100;
/** The buffer's capacity, and the overhead of a buffered log line or other part, in characters. */
const WAITING = { most: 24_000_000, line: 200, other: 80 } as const;

interface OpenContainer extends JsonContainer {
  readonly parts: JsonPart[];
  /** The key of the value that comes next. */
  nextKey: string | undefined;
  /** The size of the buffered parts in characters, including their overhead. */
  letters: number;
  /**
   * The container's labels. They are fixed when its first records are emitted, so that all agree.
   */
  level?: JsonLevel;
}

export class DocumentReader {
  readonly doubts = new Set<Assumption>();
  readonly #take: RecordTaker;
  readonly #stack: OpenContainer[] = [];
  #task: JsonPath = [];
  #line = 0;
  /** The start of an Ansible result, kept while its long loop item is being skipped. */
  #head = "";
  #isInText = false;
  /** If the previous line was cut off, the number of containers that were open before it. */
  #cutDepth: number | undefined;
  #documents = 0;
  #hits = 0;
  #total = 0;

  constructor(take: RecordTaker) {
    this.#take = take;
  }

  /** Reads the next line. Returns false if it isn't part of a JSON document. */
  add(piece: string, line: number): boolean {
    this.#line = line;
    this.#closeCutLine();
    const text = this.#head + piece;
    this.#head = (piece.endsWith("\\n") && LONG_ITEM.exec(text)?.[0]) || "";
    if (this.#head !== "") return true;

    const [prefix = "", played, host = played, source] =
      (!this.#isInText && TASK_RESULT.exec(text)) || [];
    if (host !== undefined) this.end();

    if (this.#stack.length === 0) {
      if (host === undefined && (!OPENING.test(text) || QUOTED_PREFIX.test(text))) return false;
      this.#documents += 1;
      this.doubts.delete("page");
      const names = `,${JSON.stringify({ host, source }).slice(1, -1)}`;
      this.#task = host ? [[{ isList: false, hasIds: false, names, times: "" }, "result"]] : [];
    }

    const [whole, isInText] = asList(text.slice(prefix.length), this.#isInText);
    this.#isInText = isInText;
    const isCut = endsInText(whole);

    // This line isn't JSON: it is the rest of a wrapped line, or a log after an unfinished
    // document.
    if (isCut ? !/^\s*["[{]/.test(whole) : LOG_LINE.test(whole)) {
      if (isCut || this.#stack.some(holdsRecords)) {
        this.#flushBeyond(0);
      } else {
        this.end();
      }
      return false;
    }

    if (isCut) this.#cutDepth = this.#stack.length;
    const json = isCut ? withCutMark(whole) : whole;
    for (const token of json.match(TOKEN) ?? []) this.#read(token);
    return true;
  }

  end(): void {
    const depth = this.#stack.findLastIndex(holdsRecords);
    if (this.#stack.length > 0) this.doubts.add("unclosed");
    // Drop an unfinished record. It may lack its writer's label, and would look like an extra
    // member.
    if (depth >= 0 || this.#documents > 1) this.#stack.length = depth + 1;
    if (firstTimeIn(this.#stack.at(-1)) !== undefined) this.#flushBeyond(0);
    while (this.#stack.length > 0) this.#close();
  }

  /** Closes the containers that a cut-off line opened, so that they don't swallow later lines. */
  #closeCutLine(): void {
    if (this.#cutDepth === undefined) return;
    while (this.#stack.length > this.#cutDepth) this.#close();
    const open = this.#stack.at(-1);
    if (open !== undefined) open.nextKey = undefined;
    this.#cutDepth = undefined;
  }

  #read(token: string): void {
    const open = this.#stack.at(-1);
    const key = open?.nextKey ?? "";
    if (token === "}" || token === "]") return this.#close();

    if (token === "{" || token === "[") {
      // A bracket in place of a key means that the open object was truncated, so close it.
      if (open?.kind === "object" && open.nextKey === undefined) this.#close();
      if (this.#stack.length >= DEPTH_LIMIT) this.end();
      const kind = token === "[" ? "list" : "object";
      this.#stack.push({ key, kind, parts: [], nextKey: undefined, letters: 0 });
      return;
    }

    const value = valueOf(token);
    const isKey = open?.kind === "object" && open.nextKey === undefined;
    const part = isKey ? undefined : plainPart(key, value, this.#line);
    const isAside = !part?.message.rank || open?.key === "cmd";
    if (isAside && token.includes(" ") && RAFT_WORDS.test(token)) this.doubts.add("aside");

    if (isKey) {
      open.nextKey = typeof value === "string" ? value : token;
      return;
    }

    if (value && /^(?:next|after$|recordsM)/i.test(key)) {
      const path = [...this.#stack.map((each) => each.key), key].join(".");
      if (NEXT_PAGE.test(path)) this.doubts.add("page");
      if (path === ".statistics.recordsMatched") this.#total = Number(token);
    }

    if (part !== undefined) this.#add(part, token.length);
  }

  #add(part: JsonPart, letters: number): void {
    const open = this.#stack.at(-1);
    if (open === undefined) return writePart(part, this.#task, this.#take);

    open.nextKey = undefined;
    if (open.kind === "list" && (open.key === "hits" || open.key === "results")) this.#hits += 1;

    if (open.key === "hits" && part.key === "total") {
      this.#total = Number(/\d+/.exec(part.json)?.[0]);
    }

    open.parts.push(part);
    open.letters += letters + (part.message.rank > 0 ? WAITING.line : WAITING.other);

    // Emit the records of a top-level list at once, because the file may be followed as it grows.
    const isItem = this.#stack.length === 1 && open.kind === "list" && part.kind === "object";
    if (isItem && part.message.rank > 0 && (open.level || open.parts.length > 2)) {
      this.#release(0);
    } else {
      this.#flushBeyond(WAITING.most);
    }
  }

  #close(): void {
    const open = this.#stack.at(-1);
    if (open === undefined) return;
    const isTask = this.#stack.length === 1 && this.#task.length > 0;
    if (open.level !== undefined || isTask) this.#release(this.#stack.length - 1);
    this.#stack.pop();
    if (this.#stack.length === 0 && this.#total > this.#hits) this.doubts.add("page");
    const part = closedPart(rowsIn(open, this.#stack) ?? open, this.#line);
    this.#add(part, part.parts === undefined ? part.json.length : open.letters);
  }

  /** If more than `most` characters are buffered, emits records, outermost container first. */
  #flushBeyond(most: number): void {
    let letters = this.#stack.reduce((sum, open) => sum + open.letters, 0);
    if (letters <= most) return;
    for (const [depth, open] of this.#stack.entries()) {
      if (letters <= most / 2 || (most === 0 && !this.#stack.slice(depth).some(holdsRecords))) {
        return;
      }
      letters -= open.letters;
      this.#release(depth);
    }
  }

  /** Emits the records of the container at `depth`. The enclosing ones must be released first. */
  #release(depth: number): void {
    const [outer, open, inner] = [-1, 0, 1].map((at) => this.#stack[depth + at]);
    if (open === undefined) return;

    if (open.level !== undefined && outer?.kind === "list" && levelOf(open, inner).names !== "") {
      this.doubts.add("late");
    }

    if (open.parts.some(({ kind, json }) => kind === "list" && json.length > COLUMN_LETTERS)) {
      this.doubts.add("late");
    }

    open.level ??= levelOf(open, inner);
    // If a Loki stream's labels haven't arrived yet, name the stream after its first timestamp.
    const time = firstTimeIn(inner);
    if (open.level.names === "" && outer?.kind === "list" && time !== undefined) {
      open.level = { ...open.level, names: `,"pod":"stream-${time}"` };
    }

    const above = this.#stack
      .slice(0, depth)
      .flatMap(({ level, nextKey = "" }): JsonPath => (level ? [[level, nextKey]] : []));
    writeRecords(open, [...above.toReversed(), ...this.#task], open.level, this.#take);
    open.parts.length = 0;
    open.letters = 0;
  }
}

function holdsRecords(open: OpenContainer): boolean {
  const parts = open.parts.slice(-LATEST_PARTS);
  return open.level !== undefined || closedPart({ ...open, parts }, 0).isSeveral;
}

/** The first time in a list of Loki's rows. */
function firstTimeIn(rows: OpenContainer | undefined): string | undefined {
  return /^\["(\d{19})"/.exec(rows?.parts[0]?.json ?? "")?.[1];
}
