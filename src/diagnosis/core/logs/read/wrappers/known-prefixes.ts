/** Cuts what kubectl, container runtimes, journald, syslog and loggers put before a message. */
import { isObject, parseJson } from "../../../../../core/base/index.ts";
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
/** Messages that could be mistaken for `HOST PROGRAM: `, such as `vote granted: from=a`. */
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
 * Matches any prefix other than a timestamp, so that `cutPrefixes` can return early for most texts.
 */
const ANY_PREFIX = new RegExp(
  `^(?:${[BRACKETS, SOURCE, SYSLOG, PREFIX, PROCESS, SINCE_BOOT, RUNTIME, LEVEL, MODULE]
    .map(({ source }) => source.slice(1))
    .join("|")})`,
);

export function cutPrefixes(state: Unwrapping, year: number): void {
  if (!ANY_PREFIX.test(state.message) && timestampAt(state.message, year) === undefined) return;
  if (openBrackets(state, year)) return;

  const cut = (pattern: RegExp): RegExpExecArray | null => {
    const found = pattern.exec(state.message);
    if (found !== null) state.message = state.message.slice(found[0].length).trimStart();
    return found;
  };

  const label = (key: string, value: string | undefined): void => {
    if (value !== undefined) addLabels(state, [[key, value]]);
  };
  const source = cut(SOURCE);
  label("pod", source?.[1]);
  label("service", source?.[2]);
  state.host ??= source?.[2];
  const [, stamp, host, program] = cut(SYSLOG) ?? [];
  if (stamp !== undefined) {
    setTime(state, timestampAt(stamp, year)?.time);
    label("host", host);
    state.program ??= program;
  }

  cut(PREFIX);
  const process = cut(PROCESS);
  if (process !== null) state.pid = Number(process[1]);
  const [, seconds, fraction] = cut(SINCE_BOOT) ?? [];
  const found = timestampAt(state.message, year);
  if (seconds !== undefined) {
    state.time ??= { ...logTimeOf(Number(seconds) * 1_000, fraction, false), lacks: "boot" };
  }

  if (found !== undefined || seconds !== undefined) {
    setTime(state, found?.time);
    // Drop a wrapper's fields, so that its `id` or `error` isn't mistaken for the program's.
    if (!state.isInside) state.fields = {};
    state.message = state.message.slice(found?.length).trimStart();
    const isProgram = cut(AFTER_TIME) !== null;
    cut(RUNTIME);

    if (!isProgram && ![LEVEL, MODULE, TWO_WORDS].some((each) => each.test(state.message))) {
      const [, machine, name, sole] = cut(PROGRAM) ?? [];
      label("host", machine);
      state.program ??= name ?? sole;
    }

    addLabels(state, pairsIn(cut(LABELS)?.[1] ?? ""));
    if (cut(CONSOLE) !== null) cutFields(state);
    state.isInside ||= isProgram;
  }

  cut(RUNTIME);
  if (cut(LEVEL) !== null) state.isInside = true;
  cut(MODULE);
}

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

function cutFields(state: Unwrapping): void {
  state.isInside = true;
  const begin = state.message.search(/\s\{"/);
  if (begin < 0) return;
  const fields = parseJson(state.message.slice(begin));
  state.fields = isObject(fields) ? fields : {};
  state.message = state.message.slice(0, begin).trimEnd();
}
