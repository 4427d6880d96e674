/**
 * Reduces a log record to what the program itself wrote. The systemd journal and log stores add
 * command lines, environments and labels, which must not appear in a quotation. If the program's
 * part can't be identified, only the message is kept.
 */
import {
  type JsonObject,
  isObject,
  maskField,
  maskSecrets,
  parseJson,
  rewriteJson,
} from "../../base/index.ts";

/** Marks where the middle of a long text was removed. */
const CUT = " … ";
const DATE = String.raw`\d{4}[-/]\d\d[-/]\d\d[T ]`;
const TIME = String.raw`\[?(?:${DATE})?\d\d:\d\d:\d\d[\d.,]*(?:Z| ?[+-][\d:]{4,5})?\]?`;
const LEVEL = "(?:trace|debug|info|notice|warn(?:ing)?|err(?:or)?|fatal|panic|dbg|inf|wrn|ftl)";
/** The time, level and module that programs write before a message. */
const OWN_HEAD = new RegExp(
  String.raw`(?:\[\d+\] |raft)?${TIME}(?:\|\d+\|\w+\|${LEVEL}\||` +
    String.raw`\s+(?:(?:\[${LEVEL}\]|${LEVEL}:?|[DINWEC] \|)\s+(?:[\w./-]+: +|<[\d.]+> ){0,2})?)$`,
  "i",
);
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

/**
 * Returns the program's own line within `record`, with secrets masked. `message` is the record's
 * message, whose middle may have been cut out.
 */
export function ownLine(record: string, message: string): string {
  const said = maskSecrets(message);
  const [begin = "", ...rest] = said.split(CUT);

  const search = (value: unknown, depth: number): string | undefined => {
    if (typeof value === "string") {
      // Don't parse a shortened text as JSON: the cut may have joined two fields.
      const start = value.includes(CUT) ? -1 : value.indexOf('{"');
      const inner = start < 0 ? undefined : search(parseJson(value.slice(start)), depth + 1);
      return inner ?? lineEndingIn(maskSecrets(value.trimEnd()), begin, rest.at(-1));
    }

    if (typeof value !== "object" || value === null || depth > DEPTH_LIMIT) return undefined;
    let found = isObject(value) ? recordSaying(value, begin) : undefined;
    for (const field of Object.values(value)) found ??= search(field, depth + 1);
    return found;
  };

  return (begin !== "" && search(record, 0)) || said;
}

function lineEndingIn(text: string, begin: string, end = begin): string | undefined {
  const at = text.endsWith(end) ? text.lastIndexOf(begin) : -1;
  if (at < 0) return undefined;
  const [head = ""] = OWN_HEAD.exec(text.slice(Math.max(0, at - HEAD_LETTERS), at)) ?? [];
  return head + text.slice(at);
}

function recordSaying(record: JsonObject, begin: string): string | undefined {
  const message = record["msg"] ?? record["@message"];
  if (typeof message !== "string" || message === "") return undefined;
  if (!begin.startsWith(maskSecrets(message).trim().slice(0, begin.length))) return undefined;
  const own = Object.fromEntries(Object.entries(record).filter(([key]) => OWN_FIELD.test(key)));
  return JSON.stringify(rewriteJson(own, { text: maskField }));
}

const TEXT_LIMIT = 4_000;
const AROUND_CUT = /\S{0,100} … (?:\S+ ?){0,2}/;

/**
 * Applies `ownLine` to a problem's evidence. In older recordings, its `text` is the whole raw
 * record.
 */
export function ownEvidence(evidence: JsonObject): JsonObject {
  const { file, text, quote } = evidence;
  if (file === undefined || typeof text !== "string" || typeof quote !== "string") return evidence;
  const record = text.slice(0, TEXT_LIMIT);
  let said = maskSecrets(quote.slice(0, TEXT_LIMIT));
  // Drop the words around the cut, which may have separated a secret from its field name.
  if (maskSecrets(record) !== record) said = said.replace(AROUND_CUT, CUT);
  const own = ownLine(record, said);
  return own === text && said === quote ? evidence : { ...evidence, text: own, quote: said };
}
