/** Splits records in which a log store, Ansible or Salt has joined several lines of a log. */
import { parseJson } from "#viewer/core/base/index.ts";
import type { LinesAround } from "../file-context.ts";
import { isMessage, recordIn } from "../wrappers/records.ts";
import { DocumentReader } from "./json/document-reader.ts";
import { RANK, rankOfText } from "./json/json-parts.ts";
import { directionOf } from "./turned-log.ts";

export const STRING = /"(?:[^"\\]|\\.)*"/g;
/**
 * Suggests that a JSON string holds several lines: it has an escaped newline, other than the one
 * that Docker puts at the end, or a nested JSON list.
 */
const SEVERAL = /\\n(?!")|\[[[{]?\\"/;
/**
 * The limits for splitting one record. Its other fields are copied for each line, which adds up.
 */
export const JOINED_LIMIT = { lines: 10_000, letters: 12_000_000 } as const;
/** The single field that Ansible's `debug` task prints. */
const DEBUG_FIELD = /^ {4}"(?:msg|\w+\.std(?:out|err))": (".*")$/;
/** Matches a program's own flat JSON record that quotes no log line, and so needs no splitting. */
const OWN_RECORD = /^\{"@?level":(?=.*"(?:msg|@message)":)(?!.*": ?"?[[{]|.*:\d\d:\d\d[^"]{30})/;
const ERLANG_PID = /"pid": ?"(<\d{1,9}\.\d{1,12}\.\d{1,9}>)"/;
const MESSAGE_FIELD = new RegExp(`"msg": ?(${STRING.source})`, "g");
const NEAR_LINES = 40;

/**
 * Splits a record into one record for each log line in it, oldest first. Returns undefined if it
 * holds only one line, and an empty list if it holds too many.
 */
export function joinedLinesIn(whole: string, year: number): readonly string[] | undefined {
  if (!whole.includes('"')) return undefined;
  const ofErlang = erlangLinesIn(whole);
  if (ofErlang !== undefined || OWN_RECORD.test(whole)) return ofErlang;

  const text = whole.replace(DEBUG_FIELD, '{"log":$1}');
  const lines: string[] = [];
  let letters = 0;
  for (const record of recordsIn(text)) {
    const [messages, around] = messageLinesIn(record, year) ?? [[""], [record]];
    for (const message of messages) {
      const line = around.join(JSON.stringify(message));
      letters += line.length;
      if (lines.push(line) > JOINED_LIMIT.lines || letters > JOINED_LIMIT.letters) return [];
    }
  }

  if (lines[0] === text || (lines.length < 2 && text.startsWith("{"))) return undefined;
  return directionOf(lines, year) === "backward" ? lines.toReversed() : lines;
}

/**
 * Splits a RabbitMQ record whose message has several lines. As in RabbitMQ's text format, each line
 * gets the id of the Erlang process, by which its patterns know it.
 */
function erlangLinesIn(record: string): readonly string[] | undefined {
  const pid = record.includes("\\n") ? ERLANG_PID.exec(record)?.[1] : undefined;
  const [field, ...others] = pid === undefined ? [] : record.matchAll(MESSAGE_FIELD);
  if (field === undefined || others.length > 0) return undefined;

  const message = parseJson(field[1] ?? "");
  if (typeof message !== "string" || !message.includes("\n")) return undefined;

  const lines = message.split("\n");
  const before = record.slice(0, field.index);
  const after = record.slice(field.index + field[0].length);
  const letters = lines.length * (before.length + after.length);
  if (lines.length > JOINED_LIMIT.lines || letters > JOINED_LIMIT.letters) return [];

  return lines.map((line) => `${before}"msg":${JSON.stringify(`${pid} ${line}`)}${after}`);
}

function recordsIn(text: string): readonly string[] {
  if (!/[\]}]$/.test(text.trimEnd()) || (text.startsWith("{") && !mayHoldSeveral(text))) {
    return [text];
  }
  const records: string[] = [];
  const reader = new DocumentReader((record) => records.push(record));
  reader.add(text, 1);
  reader.end();
  return records.length > 0 ? records : [text];
}

/**
 * Whether at least two of a record's strings look like messages. This is cheaper than parsing it.
 */
function mayHoldSeveral(record: string): boolean {
  const texts = (record.match(STRING) ?? []).map((text) => text.slice(1, -1));
  const sentences = texts.flatMap((text, at) =>
    text.includes(" ") ? { text, key: texts[at - 1] } : [],
  );
  const tells = ({ text, key = "" }: (typeof sentences)[number]): boolean =>
    isMessage(key, text) || rankOfText(String(parseJson(`"${text}"`))) > RANK.prose;
  return sentences.length > 1 && sentences.filter(tells).length > 1;
}

/** Splits a record into the lines of its message, and the JSON text around that message. */
function messageLinesIn(
  text: string,
  year: number,
): readonly [lines: readonly string[], around: readonly string[]] | undefined {
  const record = text.startsWith("{") && SEVERAL.test(text) ? recordIn(text, year) : undefined;
  if (record === undefined) return undefined;

  const { message, fields } = record;
  // A program's own structured record has exactly one message, even if that has line breaks.
  if (fields["msg"] === message || "@level" in fields) return undefined;

  const texts = message.split(/\r?\n/).filter((line) => line.trim() !== "");
  const inner = texts.map((line) => joinedLinesIn(line, year) ?? [line]);
  const lines = inner.flat();
  if (lines.length < 2 || inner.some(({ length }) => length === 0)) return undefined;

  const written = text.match(STRING)?.find((each) => parseJson(each) === message);
  return written === undefined ? undefined : [lines, text.split(written)];
}

/** The text around one line of a split record: the record's other lines first, then the file's. */
export function aroundJoined(
  lines: readonly string[] | undefined,
  at: number,
  outer: LinesAround,
): LinesAround {
  if (lines === undefined) return outer;
  return {
    earlier: (length) =>
      lines.slice(Math.max(0, at - NEAR_LINES), at).join("\n") || outer.earlier(length),
    later: (length) => {
      const own = lines.slice(at + 1, at + NEAR_LINES).join("\n");
      return at + NEAR_LINES < lines.length ? own : `${own}\n${outer.later(length).trimStart()}`;
    },
  };
}
