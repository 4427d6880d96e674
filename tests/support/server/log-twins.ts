/**
 * Writes the same log lines as text and as JSON, as each system's own logger does. NATS, OVSDB,
 * Redpanda and pfsd log only text, and Kafka leaves its layout to Log4j.
 */
import { type JsonObject, isObject, parseJson } from "#viewer/core/base/index.ts";

export interface Twins {
  readonly text: string;
  readonly json: string;
}

function unquoted(value: string): string {
  if (!value.startsWith('"')) return value;
  const parsed = parseJson(value);
  // Old versions of go-hclog don't escape quotation marks.
  return typeof parsed === "string" ? parsed : value.slice(1, -1);
}

function numberOrText(value: string): number | boolean | string {
  if (value === "true" || value === "false") return value === "true";
  return /^(?:0|[1-9]\d{0,14})$/.test(value) ? Number(value) : value;
}

const HCLOG = /^\s*(\d{4}-\S+T\S+) \[(TRACE|DEBUG|INFO|WARN|ERROR)\] +(?:([a-z][\w.-]*): )?(.*)$/;
const HCLOG_KEY = String.raw`(?:backoff time|[\w-]+)`;
const HCLOG_PAIR = new RegExp(
  String.raw` (${HCLOG_KEY})=(".*?"|\[.*?\]|[^\s"]*)(?= ${HCLOG_KEY}=|$)`,
  "gy",
);
const NANOSECONDS: Readonly<Record<string, number>> = {
  µs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 6e10,
  h: 3.6e12,
};
/** The Go types that text shows by name, and JSON by number. */
const ENUMS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  command: { AddStaging: 0, AddVoter: 0, AddNonvoter: 1, DemoteVoter: 2, RemoveServer: 3 },
  signal: { hangup: 1, interrupt: 2, terminated: 15 },
};

/** What `encoding/json` makes of the Go value that text shows through its `String` method. */
function goValue(key: string, text: string): unknown {
  if (text.startsWith("Node at ")) return {};
  const [, IP, port] = (key === "remote_addr" && /^(.+):(\d+)$/.exec(text)) || [];
  if (IP !== undefined) return { IP, Port: Number(port), Zone: "" };
  const [, suffrage, ID, Address] = /^\{(Voter|Nonvoter) (\S+) (\S+)\}$/.exec(text) ?? [];
  if (suffrage !== undefined) return { Suffrage: suffrage === "Voter" ? 0 : 1, ID, Address };
  if (!/^(?:[\d.]+(?:[µm]?s|m|h))+$/.test(text)) return ENUMS[key]?.[text] ?? numberOrText(text);
  const parts = [...text.matchAll(/([\d.]+)(\D+)/g)];
  return Math.round(parts.reduce((sum, [, n, unit]) => sum + Number(n) * NANOSECONDS[unit!]!, 0));
}

/** Consul, Nomad and Vault: `logPlain` and `logJSON` in go-hclog's intlogger.go. */
function hclogTwins(line: string): Twins | undefined {
  const [, time, level = "", module, rest = ""] = HCLOG.exec(line) ?? [];
  if (time === undefined) return undefined;

  const colon = rest.search(/: [\w-]+=/);
  const tail = colon < 0 ? "" : rest.slice(colon + 1);
  const pairs = [...tail.matchAll(HCLOG_PAIR)];

  // The line is cut off, or a value goes on in the next line.
  if (pairs.map(([whole]) => whole).join("") !== tail || rest.endsWith(":")) return undefined;
  const fields = pairs.map(
    ([, key = "", value = ""]) => [key, goValue(key, unquoted(value))] as const,
  );

  const json = JSON.stringify({
    "@level": level.toLowerCase(),
    "@message": colon < 0 ? rest : rest.slice(0, colon),
    "@module": module,
    "@timestamp": time.replace(/\.\d{3}(?!\d)/, "$&000").replace(/([+-]\d\d)(\d\d)$/, "$1:$2"),
    ...Object.fromEntries(fields.toSorted(([a], [b]) => (a < b ? -1 : 1))),
  });

  return {
    // JSON has `{}` in place of the writer's own address, so the text must lose it too.
    text: line.replace(/="Node at [^"]*"/, "={}"),
    json: json.replaceAll(/[<>&]/g, (letter) => `\\u00${letter.charCodeAt(0).toString(16)}`),
  };
}

/** etcd: zap's console encoder has tabs between the columns, and spaces in the JSON after them. */
function zapTwins(line: string): Twins | undefined {
  const record = line.startsWith('{"level"') ? parseJson(line) : undefined;
  if (!isObject(record)) return undefined;
  const { level, ts, logger, caller, msg, stacktrace: _, ...fields } = record;
  if (typeof ts !== "string" || caller === undefined) return undefined;
  const columns = [ts, level, logger, caller, msg, spacedJson(fields)];
  return { text: columns.filter((each) => typeof each === "string").join("\t"), json: line };
}

function spacedJson(fields: JsonObject): string | undefined {
  const pairs = Object.entries(fields).map(([key, value]) => `"${key}": ${JSON.stringify(value)}`);
  return pairs.length === 0 ? undefined : `{${pairs.join(", ")}}`;
}

const TIKV_VALUE = String.raw`"(?:[^"\\]|\\.)*"|[^\s"\]=]*`;
const TIKV = new RegExp(
  String.raw`^\[(\d{4}/[^\]]+)\] \[(\w+)\] \[(\S+\.rs:\d+)\] \[(${TIKV_VALUE})\](.*)`,
);
const TIKV_PAIR = new RegExp(String.raw` \[(${TIKV_VALUE})=(${TIKV_VALUE})\]`, "g");

/** TiKV: `text_format` and `json_format` in tikv_util's logger. */
function tikvTwins(line: string): Twins | undefined {
  const [, time, level, caller, message = "", rest = ""] = TIKV.exec(line) ?? [];
  if (time === undefined || rest.replaceAll(TIKV_PAIR, "") !== "") return undefined;
  const fields = Array.from(
    rest.matchAll(TIKV_PAIR),
    ([, key = "", value = ""]) => [unquoted(key), numberOrText(unquoted(value))] as const,
  );
  const record = { time, level, caller, message: unquoted(message), ...Object.fromEntries(fields) };
  return { text: line, json: JSON.stringify(record) };
}

const RABBITMQ = /^(\d{4}-\S+ \S+) \[(\w+)\] (<[\d.]+>) ?/;

/** RabbitMQ: text repeats the prefix on each line of a message, and JSON has one record for it. */
function rabbitTwins(message: string): Twins | undefined {
  const [, time, level, pid] = RABBITMQ.exec(message) ?? [];
  if (time === undefined) return undefined;
  const lines = message.split("\n").map((line) => line.replace(RABBITMQ, ""));
  return { text: message, json: JSON.stringify({ time, level, msg: lines.join("\n"), pid }) };
}

function messagesIn(log: string): readonly string[] {
  const messages: string[][] = [];
  for (const line of log.split("\n")) {
    const prefix = RABBITMQ.exec(line)?.[0].trim();
    const last = messages.at(-1);
    if (prefix !== undefined && last?.[0]?.startsWith(prefix)) {
      last.push(line);
    } else {
      messages.push([line]);
    }
  }

  return messages.map((lines) => lines.join("\n"));
}

/** A log in both forms. Lines that don't come from these loggers, such as a panic, stay as they are. */
export function twinsOf(log: string): Twins {
  const all = messagesIn(log).map(
    (it) =>
      hclogTwins(it) ?? zapTwins(it) ?? tikvTwins(it) ?? rabbitTwins(it) ?? { text: it, json: it },
  );
  return {
    text: all.map(({ text }) => text).join("\n"),
    json: all.map(({ json }) => json).join("\n"),
  };
}
