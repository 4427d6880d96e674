/** Detects and converts JSON documents: lists, API responses and pretty-printed records. */
import { hasSystemWords } from "../../wrappers/records.ts";
import { plainText } from "../../wrappers/unwrap.ts";
import { type LineForm, RecordPlacer } from "../line-form.ts";
import { DocumentReader, LOG_LINE, QUOTED_PREFIX, TASK_RESULT } from "./document-reader.ts";

/** A first line that is a lone opening bracket, or that begins a list of records. */
const BEGINNING = /^\s*(?:[[{]\s*$|\[\s*(?:\{\s*(?:"|$)|\[|"|\d{10}[\d.]*,))/;
/** JSON without a message key. As a file's only line, it may hold logs keyed by member name. */
const NO_RECORD = /^\s*[[{] ?"(?!(?:.*")?(?:msg|@?message|log|MESSAGE)": ?(?:"|\[ ?\d))/;
/** An object in which a list of records, or a bracket left open, comes before any message key. */
const HOLDER =
  /^\s*\{(?:(?!"(?:msg|@?message|log|MESSAGE)":).){0,4000}?": ?(?:[[{]\s*$|\[ ?[[{].*\D \D)/;
/** An object that contains a list of timestamped log lines. */
const BATCH = /^\{".*?", ?"(?:[^"\\]|\\.){0,60}:\d\d:\d\d(?:[^"\\]|\\.){20,2000}"[,\]]/;
const PRETTY = /^\s+(?:"[^"]{1,200}" ?: |[[\]{}],?$)/;
const LOG_LINES = 3;
const INTRODUCTION_LINES = 10;

export function isJsonDocument(beginning: readonly string[]): boolean {
  const lines = beginning.map(withoutColours);
  // Skip a short introduction above the JSON.
  const start = lines.findIndex((text) => /^\s*[[{]|\d:\d\d/.test(text));
  const [first = "", second = ""] = lines.slice(
    start > INTRODUCTION_LINES ? 0 : Math.max(0, start),
  );
  if (2 * lines.filter((text) => PRETTY.test(text)).length > lines.length) return true;
  if (QUOTED_PREFIX.test(first)) return false;
  if (BEGINNING.test(first) || HOLDER.test(first)) return true;
  if (second === "" && NO_RECORD.test(first)) return true;

  return lines.some((text) => BATCH.test(text)) || isOfPlaybook(lines);
}

/** Whether the lines are Ansible's output, rather than a log pasted next to one task's result. */
function isOfPlaybook(lines: readonly string[]): boolean {
  const isOfLog = (text: string): boolean =>
    (LOG_LINE.test(text) || text.startsWith('{"')) &&
    !TASK_RESULT.test(text) &&
    hasSystemWords(text);
  return lines.some((text) => TASK_RESULT.test(text)) && lines.filter(isOfLog).length < LOG_LINES;
}

export function jsonDocumentForm(): LineForm {
  const placer = new RecordPlacer();
  const reader = new DocumentReader((record, line) => placer.put(record, line));
  const form = placer.form(
    (text) => reader.add(withoutColours(text), placer.line) || placer.put(text),
    () => reader.end(),
  );
  return { ...form, isExport: true, doubts: () => [...reader.doubts] };
}

function withoutColours(text: string): string {
  return text.includes("\u{1b}") ? plainText(text) : text;
}
