/**
 * Cuts what kubectl, container runtimes, journald, syslog and loggers put before a message.
 *
 * A line has wrappers around what the program itself logged. `state.isInside` becomes true once we
 * are inside them all, which a log level or the program's own format shows.
 */
import { isObject, parseJson } from "#viewer/core/base/index.ts";
import { pairsIn } from "./records.ts";
import { logTimeOf, timestampAt } from "./timestamps.ts";
import { type Unwrapping, setTime, addLabels } from "../unwrapped-line.ts";

/** kubectl's prefix `[pod/NAME/CONTAINER] `, or Docker Compose's `NAME-1  | `. */
const SOURCE = /^(?:\[pod\/([^/\]]+)\/[^\]]+\]|([\w.-]+)\s+\|) /;
/** The `stderr F ` that container runtimes write after their timestamp. */
const RUNTIME = /^(?:stdout|stderr) [FP] /;
/**
 * The `HOST PROGRAM[PID]: ` after a journald or syslog timestamp. An unknown zone may come first.
 */
const PROGRAM = /^(?:(?:[A-Z]{2,3}T )?([\w.:@-]*\w) ([\w./@-]+)(?:\[\d+\])?|([\w./@-]+)\[\d+\]): /;
/**
 * Messages whose first two words could be mistaken for `HOST PROGRAM: `:
 * - Two words and a pair, as in `vote granted: from=a`. The keys `time`, `level`, `t` and `ts`
 *   don't count, because they begin a program's whole record: `alpha dockerd: time=…`.
 * - Two words and one last word, as in `Build Time: 2019-01-01T00:00:00Z`.
 * - Any word before something that is no program: `a panic: …`, `a SIGSEGV: …` or `a raft.node: …`.
 */
const TWO_WORDS =
  /^[a-z]+ [a-z]+: (?:(?!time=|level=|ts?=)[\w-]+=|\S+$)|^\S+ (?:panic|SIG\w+|raft\.node): /i;
/** An RFC 5424 syslog header: time, host, program, process, message id and structured data. */
const SYSLOG = /^<\d+>1 (\S+) (\S+) (\S+) \S+ \S+ (?:-|(?:\[(?:[^\]\\]|\\.)*\])+) /;
/** The seconds since boot that `journalctl -o short-monotonic` and `short-delta` print. */
const SINCE_BOOT = /^\[ *(\d+)\.(\d{6})(?: <[ \d.*]+>| +)?\] /;
/** Loki's labels, such as `{app="etcd", pod="etcd-0"}`. */
const LABELS = /^\{((?:[\w.]+="(?:[^"\\]|\\.)*",? ?)*)\}\s+/;
/** The log levels that may come between a timestamp and its message. */
const LEVELS = "TRACE|DEBUG|INFO|WARN|WARNING|ERROR|NOTICE|INF|DBG|WRN|ERR|FTL|TRC";
const LEVEL = new RegExp(
  String.raw`^(?:\[?(?:${LEVELS})\]?:?|\[(?:debug|info|notice|warning|error)\]|[A-Z] \||` +
    String.raw`(?:\d+ )?[\w.-]+\.go:\d+[\]:]|Warning:|Info:)\s+`,
);
/**
 * The process id that NATS puts before its time or level: the `[11] ` of
 * `[11] 2026/01/05 10:00:00.500000 [INF] …` or `[11] [INF] …`.
 */
const PROCESS = /^\[(\d+)\] (?=\d{4}\/|\[[A-Z]{3}\])/;
/**
 * A logger's name before the message, such as `raft: `, `etcdserver: ` or `agent.server.raft: `.
 */
const MODULE = new RegExp(
  String.raw`^(?:(?:nomad: )?[\w.]*raft|etcd(?:main|server(?:/\w+)?|\[\d+\])?|` +
    String.raw`embed|rafthttp|sender|wal|pkg/\w+): +(?=\S)`,
);
/** The log format of TiKV and PD: `[TIME] [INFO] [file.rs:1] ["the message"] [key=value] …`. */
const BRACKETS =
  /^\[?([\d/]+ [\d:.]+ [+-]\d\d:\d\d)\] \[\w+\] \[[^\]]*\] \["?(.*?)"?\](?= \[|$)(.*)$/;
const BRACKETED_PAIR = /\["?([\w -]+)"?="?((?:[^"\\]|\\.)*?)"?\](?= \[|$)/g;
/**
 * Short prefixes that carry nothing of use: `[raft] `, syslog's priority, the `data: ` of
 * `journalctl -o json-sse`, an ellipsis in place of the time, and a bracket before the time, with
 * logrus's level if any.
 */
const PREFIX = new RegExp(
  String.raw`^(?:\[raft\] |raft(?=\d{4}\/)|<\d+>(?=\S)|data: (?=\{)|` +
    String.raw`(?:\.{3}|…) (?=[A-Z] \| |\[[A-Z]+\] )|` +
    String.raw`(?:[A-Z]{4})?\[(?=\d{4}-\d\d-\d\d[ T][\d:.,Z+-]+\]))`,
);
/** What follows the timestamp in Open vSwitch (`|00003|raft|INFO|`) and in Kafka (`]`). */
const AFTER_TIME = /^(?:\|\d+\|[\w()-]+\|\w+\||\]\s+)/;
/** The level, logger and caller in etcd's console format, where JSON fields follow the message. */
const CONSOLE = /^(?:debug|info|warn|error|d?panic|fatal)\s+(?:[\w.-]+\s+)?\S+\.go:\d+\s+/i;
/**
 * Matches the prefixes, other than a timestamp, that can begin a text, so that `cutPrefixes` can
 * return early for most texts. `AFTER_TIME`, `PROGRAM`, `LABELS` and `CONSOLE` are left out,
 * because they are cut only after a time.
 *
 * Each pattern in the list must begin with `^`, which `slice` drops.
 */
const ANY_PREFIX = new RegExp(
  `^(?:${[BRACKETS, SOURCE, SYSLOG, PREFIX, PROCESS, SINCE_BOOT, RUNTIME, LEVEL, MODULE]
    .map(({ source }) => source.slice(1))
    .join("|")})`,
);

/**
 * Cuts the known prefixes off `state.message`, outermost first, and keeps what they say in `state`.
 * For example, `etcd-1 | 2026-01-05 10:00:01 I | raft: hello` has a source, a time, a level and a
 * module before its message, `hello`.
 */
export function cutPrefixes(state: Unwrapping, year: number): void {
  if (!ANY_PREFIX.test(state.message) && timestampAt(state.message, year) === undefined) return;
  if (openBrackets(state, year)) return;

  cutSource(state);
  cutSyslogHeader(state, year);
  cut(state, PREFIX);
  cutProcessId(state);
  if (cutTime(state, year)) cutAfterTime(state);

  cut(state, RUNTIME);
  if (cut(state, LEVEL) !== null) state.isInside = true;
  cut(state, MODULE);
}

/** Cuts a pattern off the start of the message if it is there, and returns the match. */
function cut(state: Unwrapping, pattern: RegExp): RegExpExecArray | null {
  const found = pattern.exec(state.message);
  if (found !== null) state.message = state.message.slice(found[0].length).trimStart();
  return found;
}

function addLabel(state: Unwrapping, key: string, value: string | undefined): void {
  if (value !== undefined) addLabels(state, [[key, value]]);
}

function cutSource(state: Unwrapping): void {
  const found = cut(state, SOURCE);
  if (found === null) return;

  const [, pod, service] = found;
  addLabel(state, "pod", pod);
  addLabel(state, "service", service);
  state.host ??= service;
}

function cutSyslogHeader(state: Unwrapping, year: number): void {
  const found = cut(state, SYSLOG);
  if (found === null) return;

  const [, stamp = "", host, program] = found;
  setTime(state, timestampAt(stamp, year)?.time);
  addLabel(state, "host", host);
  state.program ??= program;
}

function cutProcessId(state: Unwrapping): void {
  const found = cut(state, PROCESS);
  if (found !== null) state.pid = Number(found[1]);
}

/** Cuts the seconds since boot, a timestamp, or both. Returns whether there was either. */
function cutTime(state: Unwrapping, year: number): boolean {
  const sinceBoot = cut(state, SINCE_BOOT);
  if (sinceBoot !== null) {
    const [, seconds, fraction] = sinceBoot;
    state.time ??= { ...logTimeOf(Number(seconds) * 1_000, fraction, false), lacks: "boot" };
  }

  const stamp = timestampAt(state.message, year);
  if (stamp === undefined && sinceBoot === null) return false;

  setTime(state, stamp?.time);
  state.message = state.message.slice(stamp?.length).trimStart();
  return true;
}

/** Cuts the prefixes that count only after a time. */
function cutAfterTime(state: Unwrapping): void {
  // Drop a wrapper's fields, so that its `id` or `error` isn't mistaken for the program's.
  if (!state.isInside) state.fields = {};

  const isProgramsOwnTime = cut(state, AFTER_TIME) !== null;
  cut(state, RUNTIME);
  if (!isProgramsOwnTime) cutHostAndProgram(state);

  addLabels(state, pairsIn(cut(state, LABELS)?.[1] ?? ""));
  if (cut(state, CONSOLE) !== null) cutFields(state);
  state.isInside ||= isProgramsOwnTime;
}

/** Cuts `HOST PROGRAM: `, unless those words are a level, a module or part of the message. */
function cutHostAndProgram(state: Unwrapping): void {
  const { message } = state;
  if (LEVEL.test(message) || MODULE.test(message) || TWO_WORDS.test(message)) return;

  const [, host, program, programWithoutHost] = cut(state, PROGRAM) ?? [];
  addLabel(state, "host", host);
  state.program ??= program ?? programWithoutHost;
}

/** Unwraps a whole line in the format of TiKV and PD. Returns false if it has another format. */
function openBrackets(state: Unwrapping, year: number): boolean {
  const [, stamp = "", message, rest = ""] = BRACKETS.exec(state.message) ?? [];
  if (message === undefined) return false;

  const fields: Record<string, string> = {};
  for (let pair = BRACKETED_PAIR.exec(rest); pair !== null; pair = BRACKETED_PAIR.exec(rest)) {
    fields[pair[1] ?? ""] = withoutEscapes(pair[2] ?? "");
  }

  state.time = timestampAt(stamp, year)?.time;
  state.fields = fields;
  state.message = withoutEscapes(message);
  state.isInside = true;

  return true;
}

/** TiKV escapes a quoted value as in JSON. */
function withoutEscapes(text: string): string {
  return text.includes("\\") ? text.replaceAll(/\\(["\\])/g, "$1") : text;
}

/** Cuts the JSON fields off the end of a message in etcd's console format. */
function cutFields(state: Unwrapping): void {
  state.isInside = true;
  const begin = state.message.search(/\s\{"/);
  if (begin < 0) return;

  const fields = parseJson(state.message.slice(begin));
  state.fields = isObject(fields) ? fields : {};
  state.message = state.message.slice(0, begin).trimEnd();
}
