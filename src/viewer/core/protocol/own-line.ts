/**
 * Reduces a log record to what the program itself wrote. The systemd journal and log stores add
 * command lines, environments and labels, which must not appear in a quotation. If the program's
 * part can't be identified, only the message is kept.
 *
 * For example, with the message `lost leader`, the record
 *
 *     {"_CMDLINE":"consul agent -encrypt=…","MESSAGE":"12:00:01 [WARN] raft: lost leader"}
 *
 * becomes `12:00:01 [WARN] raft: lost leader`.
 */
import {
  type JsonObject,
  isObject,
  maskField,
  maskSecrets,
  parseJson,
  rewriteJson,
} from "../base/index.ts";

/** Marks where the middle of a long text was removed. */
const CUT = " … ";
const DATE = String.raw`\d{4}[-/]\d\d[-/]\d\d[T ]`;
const TIME = String.raw`\[?(?:${DATE})?\d\d:\d\d:\d\d[\d.,]*(?:Z| ?[+-][\d:]{4,5})?\]?`;
const LEVEL = "(?:trace|debug|info|notice|warn(?:ing)?|err(?:or)?|fatal|panic|dbg|inf|wrn|ftl)";
/**
 * The time, level and module that programs write before a message, such as
 * `2024-05-01T12:00:01.000Z [WARN] agent.server.raft: ` or `[7] 2024/05/01 12:00:01.000 [INF] `.
 */
const OWN_HEAD = new RegExp(
  String.raw`(?:\[\d+\] |raft)?${TIME}(?:\|\d+\|\w+\|${LEVEL}\||` +
    String.raw`\s+(?:(?:\[${LEVEL}\]|${LEVEL}:?|[DINWEC] \|)\s+(?:[\w./-]+: +|<[\d.]+> ){0,2})?)$`,
  "i",
);
/** How far before the message its head is looked for. */
const HEAD_LETTERS = 160;
/** The fields of a JSON record that are kept. Any other may have been added by a log shipper. */
const OWN_FIELD = new RegExp(
  "^(?:@?(?:level|caller|module|timestamp)|ts|time|logger|msg|@message|err|error|alarm|reason|" +
    "took|timeout|term|tally|peer|leader|from|to|address|rtt|bytes|size|taking|message-type|" +
    "(?:local|remote|added|removed|expected|exceeded|heartbeat|leader|peer|server|cluster|member|" +
    "last|commit|snapshot|stream|clock|quota|requested|round|retry|backoff|follower|publish)" +
    "[- ][a-z-]+)$",
);
const DEPTH_LIMIT = 8;

/** The message's text before and after its cut. Without a cut, both are the whole message. */
interface MessageEnds {
  readonly prefix: string;
  readonly suffix: string;
}

/**
 * Returns the program's own line within `record`, with secrets masked. `message` is the record's
 * message, whose middle may have been cut out.
 */
export function ownLine(record: string, message: string): string {
  const masked = maskSecrets(message);
  const [prefix = "", ...rest] = masked.split(CUT);
  if (prefix === "") return masked;

  const ends = { prefix, suffix: rest.at(-1) ?? prefix };
  return searchText(record, ends, 0) || masked;
}

/** Looks for the line in the JSON that the text may hold, and then in the text itself. */
function searchText(text: string, ends: MessageEnds, depth: number): string | undefined {
  // Don't parse a shortened text as JSON: the cut may have joined two fields.
  const start = text.includes(CUT) ? -1 : text.indexOf('{"');
  const inner = start < 0 ? undefined : searchJson(parseJson(text.slice(start)), ends, depth + 1);
  return inner ?? extractTextLine(maskSecrets(text.trimEnd()), ends);
}

/** Looks for the line in a JSON value, and then in its fields, since wrappers may be nested. */
function searchJson(value: unknown, ends: MessageEnds, depth: number): string | undefined {
  if (typeof value === "string") return searchText(value, ends, depth);
  if (typeof value !== "object" || value === null || depth > DEPTH_LIMIT) return undefined;

  let found = isObject(value) ? extractJsonLine(value, ends) : undefined;
  for (const field of Object.values(value)) found ??= searchJson(field, ends, depth + 1);
  return found;
}

/** If the text ends with the message, returns the message with the program's head before it. */
function extractTextLine(text: string, { prefix, suffix }: MessageEnds): string | undefined {
  const at = text.endsWith(suffix) ? text.lastIndexOf(prefix) : -1;
  if (at < 0) return undefined;

  const [head = ""] = OWN_HEAD.exec(text.slice(Math.max(0, at - HEAD_LETTERS), at)) ?? [];
  return head + text.slice(at);
}

/** If the program logged the message as this JSON record, returns it with only its own fields. */
function extractJsonLine(record: JsonObject, { prefix }: MessageEnds): string | undefined {
  const logged = record["msg"] ?? record["@message"];
  if (typeof logged !== "string" || logged === "") return undefined;

  // Either may be the longer one: a message may have the record's error field appended, and a cut
  // may have shortened it.
  const isOnePrefixOfOther = prefix.startsWith(maskSecrets(logged).trim().slice(0, prefix.length));
  if (!isOnePrefixOfOther) return undefined;

  const own = Object.fromEntries(Object.entries(record).filter(([key]) => OWN_FIELD.test(key)));
  return JSON.stringify(rewriteJson(own, { text: maskField }));
}

const TEXT_LIMIT = 4_000;
/** The word before a cut and two after it: in `login pass … word: abc failed`, `pass … word: abc `. */
const AROUND_CUT = /\S{0,100} … (?:\S+ ?){0,2}/;

/**
 * Applies `ownLine` to a problem's evidence. In older recordings, its `text` is the whole raw
 * record.
 */
export function ownEvidence(evidence: JsonObject): JsonObject {
  const { file, text, quote } = evidence;
  // Evidence without a file is no log record: a bridge has quoted a field of the system's API.
  if (file === undefined || typeof text !== "string" || typeof quote !== "string") return evidence;

  const record = text.slice(0, TEXT_LIMIT);
  let safeQuote = maskSecrets(quote.slice(0, TEXT_LIMIT));
  // Drop the words around the cut, which may have separated a secret from its field name.
  const hasSecret = maskSecrets(record) !== record;
  if (hasSecret) safeQuote = safeQuote.replace(AROUND_CUT, CUT);

  const line = ownLine(record, safeQuote);
  const isUnchanged = line === text && safeQuote === quote;
  return isUnchanged ? evidence : { ...evidence, text: line, quote: safeQuote };
}
