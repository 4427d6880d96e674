/** Cuts what kubectl, container runtimes, journald, syslog and loggers put before a message. */
import { isObject, parseJson } from "../../../../../core/base/index.ts";
import { pairsIn } from "./records.ts";
import { timeOf, timestampAt } from "./timestamps.ts";
import { type Unwrapping, setTime, addLabels } from "./unwrapped-line.ts";

/** `[pod/NAME/CONTAINER] ` of kubectl, `NAME-1  | ` of compose. */
const SOURCE = /^(?:\[pod\/([^/\]]+)\/[^\]]+\]|([\w.-]+)\s+\|) /;
/** `stderr F ` of container runtimes, after a time. */
const RUNTIME = /^(?:stdout|stderr) [FP] /;
/** `HOST PROGRAM[PID]: `, after a time of journald or syslog, and perhaps an unknown zone. */
const PROGRAM = /^(?:(?:[A-Z]{2,3}T )?([\w.:@-]*\w) ([\w./@-]+)(?:\[\d+\])?|([\w./@-]+)\[\d+\]): /;
/** A message that looks like that: `vote granted: from=a`, `Build Time: …`, `a panic: …`. */
const TWO_WORDS =
  /^[a-z]+ [a-z]+: (?:(?!time=|level=|ts?=)[\w-]+=|\S+$)|^\S+ (?:panic|SIG\w+|raft\.node): /i;
/** RFC 5424: time, host, program, process, kind of message and structured data. */
const SYSLOG = /^<\d+>1 (\S+) (\S+) (\S+) \S+ \S+ (?:-|(?:\[(?:[^\]\\]|\\.)*\])+) /;
/** `journalctl -o short-monotonic` and `short-delta`. */
const SINCE_BOOT = /^\[ *(\d+)\.(\d{6})(?: <[ \d.*]+>| +)?\] /;
/** Loki's labels. */
const LABELS = /^\{((?:[\w.]+="(?:[^"\\]|\\.)*",? ?)*)\}\s+/;
/** `INFO`, `[INFO]`, `I |`, `[11]`: what stands between a time and its message. */
const LEVELS = "TRACE|DEBUG|INFO|WARN|WARNING|ERROR|NOTICE|INF|DBG|WRN|ERR|FTL|TRC";
const LEVEL = new RegExp(
  String.raw`^(?:\[?(?:${LEVELS})\]?:?|\[(?:debug|info|notice|warning|error)\]|[A-Z] \||` +
    String.raw`(?:\d+ )?[\w.-]+\.go:\d+[\]:]|Warning:|Info:)\s+`,
);
const PROCESS = /^\[(\d+)\] (?=\d{4}\/|\[[A-Z]{3}\])/;
/** `raft: ` of etcd's old log, `agent.server.raft: ` and `[raft] `. */
const MODULE = new RegExp(
  String.raw`^(?:(?:nomad: )?[\w.]*raft|etcd(?:main|server(?:/\w+)?|\[\d+\])?|` +
    String.raw`embed|rafthttp|sender|wal|pkg/\w+): +(?=\S)`,
);
/** TiKV and PD: `[TIME] [INFO] [file.rs:1] ["the message"] [key=value] …`. */
const BRACKETS =
  /^\[?([\d/]+ [\d:.]+ [+-]\d\d:\d\d)\] \[\w+\] \[[^\]]*\] \["?(.*?)"?\](?= \[|$)(.*)$/;
const BRACKETED_PAIR = /\["?([\w -]+)"?="?((?:[^"\\]|\\.)*?)"?\](?= \[|$)/g;
/** Also syslog's priority, `journalctl -o json-sse`, a left-out time, and logrus on a terminal. */
const PREFIX = new RegExp(
  String.raw`^(?:\[raft\] |raft(?=\d{4}\/)|<\d+>(?=\S)|data: (?=\{)|` +
    String.raw`(?:\.{3}|…) (?=[A-Z] \| |\[[A-Z]+\] )|` +
    String.raw`(?:[A-Z]{4})?\[(?=\d{4}-\d\d-\d\d[ T][\d:.,Z+-]+\]))`,
);
/** `|00003|raft|INFO|` of Open vSwitch after its time, `]` of Kafka. */
const AFTER_TIME = /^(?:\|\d+\|[\w()-]+\|\w+\||\]\s+)/;
/** etcd's console format: level, logger and caller; behind the message its fields in JSON. */
const CONSOLE = /^(?:debug|info|warn|error)\s+(?:[\w.-]+\s+)?\S+\.go:\d+\s+/i;
/** All that `cutPrefixes` cuts from a text that begins with no time. Most messages have none. */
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
  if (seconds !== undefined)
    state.time ??= { ...timeOf(Number(seconds) * 1_000, fraction, false), lacks: "boot" };
  if (found !== undefined || seconds !== undefined) {
    setTime(state, found?.time);
    // The fields so far were those of a wrapper, whose `id` or `error` is not the program's.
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
  for (let pair = BRACKETED_PAIR.exec(rest); pair !== null; pair = BRACKETED_PAIR.exec(rest))
    fields[pair[1] ?? ""] = pair[2] ?? "";
  state.time = timestampAt(stamp, year)?.time;
  state.fields = fields;
  state.message = message;
  state.isInside = true;
  return true;
}

function cutFields(state: Unwrapping): void {
  state.isInside = true;
  const begin = state.message.search(/\s\{"/);
  if (begin < 0) return;
  const fields = parseJson(state.message.slice(begin));
  state.fields = isObject(fields) ? fields : {};
  state.message = state.message.slice(0, begin).trimEnd();
}
