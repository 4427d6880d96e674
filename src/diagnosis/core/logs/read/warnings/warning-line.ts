/**
 * Parses a line as a warning: its level, its message, and a shape by which similar ones are
 * grouped.
 */
import { withoutRecord } from "../wrappers/cut-record.ts";
import { copyString } from "#viewer/core/base/index.ts";
import { FAILURES } from "../search/line-block.ts";
import type { UnwrappedLine } from "../unwrapped-line.ts";

export interface WarningLine {
  readonly isFatal: boolean;
  /** Undefined if the line tells of a failure, but has no level or a lower one. */
  readonly level: "warning" | "error" | "fatal" | undefined;
  /** True if the line has no timestamp, and is counted at the previous line's time. */
  readonly isUndated: boolean;
  /** The message, followed by the error field if the line has one. */
  readonly message: string;
  /** The message with “…” for its numbers, ids, addresses and durations. */
  readonly shape: string;
  /** The host that wrote the line, if the line names it. */
  readonly host: string | undefined;
  readonly program: string | undefined;
}

const FATAL = "fatal|panic|dpanic|ftl|crit|critical|emer|emergency";
const SERIOUS = `warn|warning|wrn|error|erro|eror|err|${FATAL}`;
const WORD = `${SERIOUS}|trace|trc|debug|dbg|info|inf|notice`;
/**
 * A field with the log level. It may come late in a line, after a long error, if keys are sorted.
 */
const LEVEL_FIELD = new RegExp(
  String.raw`(?:level|severity|lvl)\\?"?[:=] ?\\?"?(${WORD}|${WORD.toUpperCase()})\b`,
);
/** Matches a log level in any known format. The first match in a line counts. */
const LEVEL = new RegExp(
  [
    LEVEL_FIELD.source,
    String.raw`[[\t|](${WORD})[[\]\t|]`,
    String.raw`\b(${WORD.toUpperCase()})\b`,
    String.raw`[[<](Trace|Debug|Info(?:rmation)?|Warn(?:ing)?|Error|Fatal)[\]>]`,
    String.raw`\d ([DINWEC]) \| `,
    String.raw`\b([IWEF])(?:\d{4}){1,2} \d\d:`,
  ].join("|"),
);
const IS_SERIOUS = new RegExp(`^(?:${SERIOUS}|[WECF])$`, "i");
const IS_FATAL = new RegExp(`^(?:${FATAL}|[CF])$`, "i");
/** A panic from the Go or Rust runtime, which usually has no timestamp or level. */
const CRASH = /^(?:panic: |fatal error: )|(?:^|\] )thread '[^']*' panicked /;
const FAILURE = new RegExp(FAILURES.join("|"));
/**
 * Prefixes that `unwrap` may leave on a message: a level, a klog header, or logfmt's first fields.
 */
const HEAD = new RegExp(
  String.raw`^(?:\[?(?:${SERIOUS.toUpperCase()})\]?:? +|[WEF]\d{4,8} [^\]]*\] ` +
    String.raw`|.*?\blevel=\w+ (?:msg=)?)`,
);

/** Harmless warnings that healthy servers log at every start. */
const ROUTINE = new RegExp(
  [
    "single port|simple token is not crypto|should not be used in production|in a production env",
    "recommended permission|check file permission|deprecated|insecure|plaintext passwords",
    "ignored .* for peer|scheme (?:of .* )?is HTTP|the server is already initialized",
    "bootstrap(?:_expect)? (?:=|>|mode)|mlock|no .api_addr. value|not running as root",
    "failed to (?:set|raise|increase) .*limit|mTLS is not configured|gRPC.* disabled",
    // A startup banner may show the configured level, as in "Log Level: warn".
    String.raw`^log.?level\b`,
    "Waiting for routing to be established|JetStream has not established contact",
  ].join("|"),
  "i",
);
/** Matches a log's advice to delete data, which we remove from the quoted message. */
const DESTRUCTIVE =
  /\b(?:must|should|please|try|need to)\b[^.;]{0,80}\b(?:remov|delet|wip)[^.;]*/gi;

const VARIABLE = new RegExp(
  [
    String.raw`\b[a-z]+:\/\/[^\s"']+`,
    String.raw`\[[\da-f]*:[\da-f:]+\](?::\d+)?`,
    // The id of a NATS Raft group.
    String.raw`\b[SC]-R\d[FM]-\w{8}\b`,
    String.raw`\b[a-z][\w.-]{0,253}:\d{2,5}\b`,
    String.raw`\b(?:0x)?(?=[a-f]{0,64}\d)[\da-f]{6,}(?:-[\da-f]{4,})*\b`,
    String.raw`\b\d+(?:[.:,/T-]\d+|[hm]\d+)*(?:[nµum]?s|[hmZ]| ?[kKMG]?i?B)?\b`,
  ].join("|"),
  "g",
);
const MESSAGE_LETTERS = 400;
const LEVEL_LETTERS = 400;

/**
 * Parses a warning. Returns undefined for other lines and for routine warnings. `read` unwraps the
 * line, which is slow, so it is called only when needed.
 */
export function warningIn(text: string, read: () => UnwrappedLine): WarningLine | undefined {
  const found = LEVEL.exec(text.slice(0, LEVEL_LETTERS)) ?? LEVEL_FIELD.exec(text) ?? [];
  const level = found.slice(1).find(Boolean);
  const isSerious = level === undefined ? /panic|fatal/.test(text) : IS_SERIOUS.test(level);
  const isFailure = !/^(?:de?bu?g|tra?ce?|D)$/i.test(level ?? "") && FAILURE.test(text);
  if (!isSerious && !isFailure) return undefined;

  const line = read();
  const isCrash = CRASH.test(line.message);
  if (level === undefined && !isCrash && !isFailure) return undefined;

  const isFatal = isCrash || IS_FATAL.test(level ?? "");
  const message = messageOf(line);
  if (!/[a-z]/i.test(message) || (!isFatal && ROUTINE.test(message))) return undefined;

  const shape = message.replace(VARIABLE, "…").replace(/…(?:(?:->|[ ,:.-]+)…)+/g, "…");
  return {
    isFatal,
    level: isFatal ? "fatal" : levelOf(level),
    isUndated: line.time === undefined,
    message: copyString(message),
    shape: copyString(shape),
    host: line.host && copyString(line.host),
    program: line.program && copyString(line.program),
  };
}

function levelOf(written = ""): WarningLine["level"] {
  if (!IS_SERIOUS.test(written)) return undefined;
  return /^w/i.test(written) ? "warning" : "error";
}

function messageOf({ message, fields }: UnwrappedLine): string {
  const error = fields["error"] ?? fields["err"];
  const own = shortened(withoutRecord(message)).replace(HEAD, "");
  const whole = typeof error === "string" && error !== "" ? `${own} … ${error}` : own;
  return shortened(whole).replace(DESTRUCTIVE, "…").trim();
}

/** Cuts a long message in the middle, because the end of an error says the most. */
function shortened(text: string): string {
  const half = MESSAGE_LETTERS / 2;
  return text.length <= MESSAGE_LETTERS ? text : `${text.slice(0, half)}…${text.slice(1 - half)}`;
}
