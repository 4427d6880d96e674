/**
 * Records with a line for each field: `journalctl -o verbose` and `-o export`, and the YAML that
 * `gcloud logging read` prints. Each becomes an object.
 */
import { parseJson } from "#viewer/core/base/index.ts";
import { isProse } from "../wrappers/records.ts";
import { type LineForm, RecordPlacer, RECORD_LETTERS } from "./line-form.ts";

/** The line that begins each record of `journalctl -o verbose`, with its time and cursor. */
const VERBOSE = /^(\w{3} \d{4}-.*) \[s=[\da-f]+;.*\]$/;
const JOURNAL_FIELD = /^( {0,4})([A-Z_][A-Z\d_]*)(?:=(.*))?$/;
const YAML_FIELD = /^( *)'?([\w@./-]+)'?:(?: (.*))?$/;
const ITEM = /^ {0,4}- _\w+:/;
/** The binary length that `journalctl -o export` writes before a message with colour codes. */
const LENGTH = /^[^]{0,3}\0{5,7}/;
/** One log line within a multi-line JSON string. More JSON may follow the string's last line. */
const PIECE = /^"?((?:[^"\\]|\\.){20,9000})(?:(?<=\\n)$|"(?:[\]}]|, ?(?:$|"[^"]*":)|$))/;
const FIELDS_LIMIT = 2_000;
/**
 * The maximum number of lines joined into one value, since each join copies the value so far. Only
 * the lists in a manifest are longer.
 */
const FOLDS_LIMIT = 500;

interface Field {
  readonly key: string;
  readonly indent: number;
  readonly line: number;
  text: string;
}

export function fieldLinesForm([line = "", next = ""]: readonly string[]): LineForm | undefined {
  if (VERBOSE.test(line) || line.startsWith("__CURSOR=")) return formOf(JOURNAL_FIELD, "");
  return line === "---" && YAML_FIELD.test(next) ? formOf(YAML_FIELD, "---") : undefined;
}

function formOf(pattern: RegExp, between: string): LineForm {
  const placer = new RecordPlacer();
  let fields: Field[] = [];

  const finish = (): void => {
    const message = fields
      .toSorted((a, b) => b.text.length - a.text.length)
      .find(({ text }) => isProse(text));

    const entries = fields.map(({ key, text }) => [
      key,
      pattern === YAML_FIELD ? unquoted(text) : text,
    ]);

    const line = (message ?? fields[0])?.line;
    if (line !== undefined) placer.put(JSON.stringify(Object.fromEntries(entries)), line);
    fields = [];
  };

  return placer.form((whole) => {
    // Elasticsearch lists its records, and each begins with a key such as `_index`.
    const item = pattern === YAML_FIELD ? ITEM.exec(whole)?.[0] : undefined;
    if (item !== undefined) finish();
    const text = item === undefined ? whole : whole.replace("-", " ");
    const time = VERBOSE.exec(text)?.[1];
    if (text === between || time !== undefined || fields.length > FIELDS_LIMIT) finish();
    const { line } = placer;
    if (time !== undefined) {
      fields.push({ key: "time", indent: 0, line, text: time });
      return;
    }

    const [, spaces = "", name, value = ""] = pattern.exec(text) ?? [];
    const last = fields.at(-1);
    const indent = spaces.length;
    if (
      name === undefined ||
      (last !== undefined && indent > last.indent && last.text !== "" && between !== "")
    ) {
      if (last === undefined) return placer.put(text);
      if (line - last.line < FOLDS_LIMIT && last.text.length < RECORD_LETTERS) {
        last.text = joined(last.text, text);
      }
      return;
    }

    const parent = between === "" ? undefined : fields.findLast((each) => each.indent < indent);
    fields.push({ key: parent ? `${parent.key}.${name}` : name, indent, line, text: value });
  }, finish);
}

/**
 * Returns the log line that begins at the first of these lines. It is decoded if it is part of a
 * JSON string, and joined with its continuation lines if it is a folded YAML field.
 */
export function unfolded([first = "", ...rest]: readonly string[]): string {
  const [, piece = ""] = PIECE.exec(first) ?? [];
  const text = isProse(piece) || piece.startsWith("{") ? parseJson(`"${piece}"`) : undefined;
  if (typeof text === "string") return text;
  const [, spaces = "", key, value = ""] = YAML_FIELD.exec(first) ?? [];
  if (key === undefined || !/^(?:textPayload|message|msg|log|MESSAGE)$/.test(key)) return first;
  const end = rest.findIndex((text) => !text.startsWith(`${spaces} `));
  return String(unquoted(rest.slice(0, end < 0 ? undefined : end).reduce(joined, value)));
}

/** Appends a continuation line. YAML folds at spaces, and in double quotes also at a backslash. */
function joined(text: string, more: string): string {
  const rest = more.replace(LENGTH, "").trim();
  if (text.startsWith('"') && text.endsWith("\\")) {
    return text.slice(0, -1) + rest.replace(/^\\ /, " ");
  }
  return /^(?:[|>][+-]?)?$/.test(text) ? rest : `${text} ${rest}`;
}

function unquoted(text: string): unknown {
  if (/^'.*'$/s.test(text)) return text.slice(1, -1).replaceAll("''", "'");
  return text.startsWith('"') ? (parseJson(text) ?? text.slice(1, -1)) : text;
}
