/**
 * Extracts the original line from whatever is around it: prefixes of known and unknown form, and
 * the records of log stores.
 */
import {
  isObject,
  parseJson,
  maskField,
  maskForms,
  maskSecrets,
  mayHoldSecret,
  rewriteJson,
} from "#viewer/core/base/index.ts";
import { ZONE_LIMIT_MS } from "../log-time.ts";
import { cutPrefixes } from "./known-prefixes.ts";
import { labelsIn, placesIn } from "./prefix-words.ts";
import { type Label, type LogRecord, isOwnRecord, recordIn, recordOf } from "./records.ts";
import {
  NO_FIELDS,
  type UnwrappedLine,
  type Unwrapping,
  startUnwrapping,
  setTime,
  addLabels,
} from "../unwrapped-line.ts";
import { TAG_KEY, writerAmong } from "./writer-labels.ts";
import { withoutEntities } from "./html-breaks.ts";

// ANSI colour codes, even if the escape character was lost or is spelt out, as in JSON.
const COLOURS =
  // oxlint-disable-next-line no-control-regex -- it is what a colour begins with
  /(?:\u{1b}|#033|\^\[|\\{1,4}(?:u001[bB]|x1[bB]|033|e))?\[[0-9;]{1,8}m|[\0\u{1e}\u{feff}]/gu;
/** Debris at the start of a pasted line: Markdown markup, or the `^C` that a terminal echoes. */
const MARKUP = /^(?:\*\*|`{1,3}|> )(?=[\w[{])|^(?:\^[CZ\\])+\s*/;
/**
 * A Markdown link that a chat app has made from something like an address, such as `raft.rs:12`.
 */
const LINK = /\[([\w.:/-]{1,253})\]\((?:https?:\/\/)?\1\/?\)/g;
const ALL_ESCAPED = /^[^"{]*\{\\"(?:[^"\\]|\\.)*$/;
const UNUSUAL = /[^ -~]|\[[0-9;]{1,8}m/;
/** The possible start of a program's own line: a record, or a timestamp followed by more text. */
const INNER_LINE =
  /^(?:\{ ?"|(?:time|ts|t|level)=|.{0,22}\d:\d\d:\d\d.{15}|[\w.-]+ +\| \d{4}-|\d{10}.{15})/;
/** The closing quote of a quoted log line and all that follows it, as in Fluent Bit's output. */
const AFTER_QUOTES = /'$|"(?:, ?"[\w.@-]+"(?:=>|:).*|[\]}),]*)$/;
/** The file, host or pod that grep, pdsh and stern put first. Excludes `[store]` and `db/12`. */
const FIRST_NAME = new RegExp(
  String.raw`^(?!\[[a-z-]+\]|[a-z]+/\d+\s)\[?(?:\./)?` +
    String.raw`(?=[a-z]|\S*[a-z]\S*:|\d+\.\d+\.\d+\.)([\w.@/-]+?)(?:\.log)?[\]:\s]`,
);
/**
 * grep's prefix: `a.log:12:` for a match, and `a.log-13-` for a context line. The lookaheads keep a
 * date from being taken for the line number.
 */
export const GREP =
  /^(?:\.\/)?([\w.@/-]{1,200}?)\.log([-:])(?!\d{8}|[\d-]{10}[:.])(?:\d+\2(?!\d\d\2\d\d))? */;
/** The last column of a log store's tab-separated export, with a host or a Unix time. */
const LAST_COLUMN = /\t(?:([a-z][\w.-]*)|\d{10,19})$/;
const MESSAGE_FIELD = /"@?m(?:sg|essage)": ?"/;
/** The minutes and seconds of a time of day. */
const CLOCK = /:\d\d:\d\d/;
const PROSE_OR_FIELDS = /(?:^| )[A-Za-z]+ [a-z]+\b|[="]/;
/** No real line has more nested wrappers than this. */
const DEPTH_LIMIT = 8;
/** Messages longer than this are cut in the middle, because patterns may take quadratic time. */
const MESSAGE_LETTERS = 8_000;

/** Undoes what terminals, web pages and word processors do to a line. */
export function plainText(text: string): string {
  if (!UNUSUAL.test(text)) return text;
  const bare = text.replace(COLOURS, "");
  if (!/[^\0-~]/.test(bare)) return bare;
  return bare.replaceAll("\u{a0}", " ").replaceAll(/[“”„]/g, '"').replaceAll(/[‘’]/g, "'");
}

/** Undoes JSON or HTML escaping, if the line has no unescaped quotation mark. */
function unescaped(text: string): string {
  if (text.includes('"')) {
    return ALL_ESCAPED.test(text) ? text.replaceAll(/\\(["\\/])/g, "$1") : text;
  }
  return text.includes("&") ? withoutEntities(text) : text;
}

/** What has been learned about a file's format from its other lines. */
export interface LineFormat {
  /** The label that names the writer. */
  readonly writerKey?: string | undefined;
  readonly prefixWords?: number | undefined;
  /** A module's name that appears where a host's name could, and must not be taken for one. */
  readonly module?: string | undefined;
}

/** Strips a line's wrappers and masks its secrets. `year` is used if its timestamp has none. */
export function unwrap(line: string, year: number, format: LineFormat = {}): UnwrappedLine {
  const { writerKey, prefixWords = 0 } = format;
  const copied = unescaped(plainText(line)).trim().replace(MARKUP, "");
  const text = copied.includes("](http") ? copied.replaceAll(LINK, "$1") : copied;
  const [grepped = "", file] = GREP.exec(text) ?? [];
  const state = cutWrappers(startUnwrapping(text.slice(grepped.length)), year);
  if (state.isInside) {
    cutHarness(state, year);
  } else {
    cutUnknownPrefix(state, year);
  }

  if (!state.isInside && state.prefixWords < prefixWords) {
    cutWords(state, prefixWords - state.prefixWords, year);
  }

  // Mask before shortening the message, which could separate a secret from its name.
  const masked = maskMessage(state.message, text);
  if (masked !== state.message) {
    state.unmasked = setMessage({ ...state }, maskForms(state.message), year);
  }

  setMessage(state, masked, year);
  if (state.fields !== NO_FIELDS && mayHoldSecret(text)) maskFields(state);
  if (state.host === format.module) state.host = undefined;

  // Keep the prefix's host as a label. It may name a container, where the record names the machine.
  if (state.host !== undefined && state.labels.length > 0) {
    addLabels(state, [["prefix.source", state.host]]);
  }

  const labels = writerKey ? [...state.labels, ...labelsIn(state.message, "word")] : state.labels;
  state.host =
    (writerKey === TAG_KEY ? state.program : writerAmong(labels, writerKey)) ?? state.host ?? file;
  return state;
}

/**
 * Masks a message together with the word before it. In `[INFO] password: …`, the secret's name has
 * been stripped as if it were a module's.
 */
function maskMessage(message: string, line: string): string {
  const at = line.indexOf(`: ${message.slice(0, 8)}`);
  const module = at < 0 ? "" : line.slice(line.lastIndexOf(" ", at) + 1, at + 2);
  const masked = mayHoldSecret(module) ? maskSecrets(module + message) : undefined;
  return masked?.startsWith(module) ? masked.slice(module.length) : maskSecrets(message);
}

function setMessage(state: Unwrapping, message: string, year: number): Unwrapping {
  state.message = bounded(message);
  if (state.message.includes('":') && MESSAGE_FIELD.test(state.message)) openCutJson(state, year);
  const column = state.message.includes("\t") ? LAST_COLUMN.exec(state.message) : null;
  if (column !== null) {
    if (column[1] !== undefined) addLabels(state, [["last column", column[1]]]);
    state.host ??= column[1];
    state.message = state.message.slice(0, column.index);
  }
  return state;
}

function maskFields(state: Unwrapping): void {
  const masked = rewriteJson(state.fields, { text: maskField });
  if (masked === state.fields) return;
  const unmasked = state.unmasked ?? state;
  const fields = rewriteJson(unmasked.fields, {
    text: (_, text) => (mayHoldSecret(text) ? maskForms(text) : text),
  });
  state.unmasked = { ...unmasked, fields };
  state.fields = masked;
}

function bounded(message: string): string {
  if (message.length <= MESSAGE_LETTERS) return message;
  return `${message.slice(0, MESSAGE_LETTERS * 0.75)} … ${message.slice(-MESSAGE_LETTERS / 4)}`;
}

function cutWrappers(state: Unwrapping, year: number): Unwrapping {
  for (let depth = 0; depth < DEPTH_LIMIT; depth += 1) {
    const before = state.message;
    const record = recordIn(before, year);
    if (record === undefined) {
      cutPrefixes(state, year);
    } else {
      openRecord(state, record);
    }
    if (state.message === before) break;
  }

  return state;
}

function cutUnknownPrefix(state: Unwrapping, year: number, kind = "prefix"): void {
  const text = state.message;
  for (const place of placesIn(text)) {
    if (!INNER_LINE.test(text.slice(place, place + 60))) continue;
    const [after = ""] =
      (/["']/.test(text[place - 1] ?? "") && AFTER_QUOTES.exec(text.slice(place))) || [];
    const inner = cutWrappers(startUnwrapping(text.slice(place, text.length - after.length)), year);

    // In `key=name | `, the name belongs to the prefix.
    if (inner.time === undefined || (inner.host !== undefined && text[place - 1] === "=")) continue;
    // The message may only be mentioning a time. Require one near the wrapper's, with text after
    // it.
    const isNear = Math.abs(inner.time.at - (state.time ?? inner.time).at) < ZONE_LIMIT_MS;
    if (!inner.isInside && (!isNear || inner.message.length < 10)) return;

    if (!inner.isInside && kind === "prefix") cutUnknownPrefix(inner, year, "second prefix");
    const prefix = text.slice(0, place);
    addLabels(state, labelsIn(prefix, kind), labelsIn(after, "suffix"), inner.labels);
    state.host ??= inner.host ?? FIRST_NAME.exec(prefix)?.[1];
    state.program ??= inner.program;
    setTime(state, inner.time);
    state.programTime ??= inner.programTime;
    const { message, fields, pid, isInside } = inner;
    const prefixWords = prefix.trim().split(/\s+/).length + inner.prefixWords;
    Object.assign(state, { message, fields, pid, isInside, prefixWords });

    return;
  }
}

/**
 * Strips the prefix of a test harness that quotes a server's line after its own time and level.
 * Such a prefix has only names and punctuation.
 */
function cutHarness(state: Unwrapping, year: number): void {
  const text = state.message;
  if (!CLOCK.test(text)) return;

  for (const place of placesIn(text)) {
    const prefix = text.slice(0, place);
    if (PROSE_OR_FIELDS.test(prefix)) return;
    const inner = cutWrappers(startUnwrapping(text.slice(place)), year);
    const { message, fields, pid, time } = inner;
    if (time === undefined || !inner.isInside) continue;
    const labels = [...state.labels, ...labelsIn(prefix, "harness"), ...inner.labels];
    setTime(state, time);
    Object.assign(state, { message, fields, pid, labels });
    return;
  }
}

/** Strips a prefix of `count` words. A banner or panic has no timestamp to show where it ends. */
function cutWords(state: Unwrapping, count: number, year: number): void {
  const [prefix] = new RegExp(String.raw`^(?:\S+\s+){${count}}`).exec(state.message) ?? [];
  if (prefix === undefined) return;
  state.message = state.message.slice(prefix.length);
  addLabels(state, labelsIn(prefix, state.prefixWords ? "second prefix" : "prefix"));
  state.host ??= FIRST_NAME.exec(prefix)?.[1];
  cutWrappers(state, year);
}

/** Recovers the remaining fields of a JSON line that has lost its beginning or its end. */
function openCutJson(state: Unwrapping, year: number): void {
  // The last word of a message that is cut off may be incomplete.
  const isOpen = /"@?msg": ?"(?:[^"\\]|\\.)*$/.test(state.message);
  const closed = isOpen
    ? `${state.message.slice(0, state.message.lastIndexOf(" "))}"`
    : state.message;
  const pairs = closed.match(/"[\w@-]+": ?"(?:[^"\\]|\\.)*"/g) ?? [];
  const json = parseJson(`{${pairs.join()}}`);
  const hasMessage = isObject(json) && ["msg", "@message", "message"].some((key) => key in json);
  const record = hasMessage ? recordOf(json, year) : undefined;
  state.isCut = !/\}\W*$/.test(state.message);
  if (record === undefined) return;

  openRecord(state, record);
  cutWrappers(state, year);
}

function openRecord(state: Unwrapping, { message, fields, time, labels }: LogRecord): void {
  state.message = plainText(message).trim();
  state.fields = fields;
  state.labels = state.labels.length === 0 ? labels : [...state.labels, ...labels.map(asInner)];
  state.isInside = isOwnRecord(fields);
  const program = fields["SYSLOG_IDENTIFIER"] ?? fields["programname"];
  if (typeof program === "string") state.program ??= program;
  setTime(state, time);
}

/** Renames a nested record's `key N` label, which would clash with the outer record's. */
function asInner(label: Label): Label {
  return label[0].startsWith("key ") ? [`inner ${label[0]}`, label[1]] : label;
}
