/**
 * Reads what a Raft program prints about itself, one JSON object a line, among other output: a
 * message of the Export API, or one of its short forms:
 * `{"node":"S1","role":"leader","term":3}`,
 * `{"from":"S1","to":"S2","kind":"request-vote","term":3}`, at the beginning of a cluster
 * `{"members":["S1","S2","S3"]}`, and what a test says.
 */
import { type JsonObject, isObject, parseJson } from "../../../core/base/index.ts";
import {
  type EventMessage,
  type Message,
  type NodeReport,
  RAFT_NUMBERS,
  RaftFields,
  decode,
  encode,
  numberOf,
  own,
  raftFacts,
  optionalText,
} from "../../../core/stream/protocol/index.ts";
import { kindName, messageKindOf } from "./message-kind.ts";
import { type TestMark, markEvent, markIn, readNodeName, readNodeNames } from "./test-marks.ts";

/** Most other output has none of these, and is not parsed. */
const LOOKS_RIGHT = /"(?:node|from|members|type|start|stop|network|step|failed|passed)"\s*:/;
/** A piece of one of our lines. */
const LOOKS_TORN = /"(?:kind|role|members)"\s*:.*"ts"|\{"(?:node|from|members)"\s*:/;
const TYPES = new Set<unknown>(["state", "nodechange", "event"]);
const KIND_KEYS = ["type", "rpc", "method"];
/** Other names of a node's facts, in lower case and without `_`. */
const FACTS: ReadonlyMap<string, string> = new Map([
  ...RAFT_NUMBERS.map((name) => [name.toLowerCase(), name] as const),
  ["currentterm", "term"],
]);

export interface PrintedLine {
  /** Absent if the line is a message of the Export API that is refused. */
  readonly message?: Message;
  /** A message of the Export API stays as it was written. */
  readonly wire?: string;
  readonly mark?: TestMark;
  /** The names in a `members` line. */
  readonly members?: readonly string[];
  /** Which life of the node wrote it. */
  readonly instance?: number;
  /** A message's kind in the program's words, and its fields. */
  readonly sent?: { readonly name: string; readonly fields: RaftFields };
}

/** The frame that an exporter would send; undefined if the line says nothing of Raft. */
export function frameInLine(line: string): string | undefined {
  const found = readLine(line);
  return found && frameOf(found);
}

/** `more`: what follows from the line. It goes into the same frame. */
export function frameOf({ message, wire }: PrintedLine, more: readonly Message[] = []): string {
  if (wire !== undefined || message === undefined) return wire ?? "";
  if (more.length === 0) return encode(message);
  const time = message.ts === undefined ? {} : { ts: message.ts };
  return `[${[message, ...more].map((each) => encode({ ...each, ...time })).join(",")}]`;
}

/** For a line that `readLine` does not read: two writers of one file have left pieces in it. */
export function isTorn(line: string): boolean {
  return LOOKS_TORN.test(line) && parseJson(line.slice(line.indexOf("{"))) === undefined;
}

export function readLine(line: string): PrintedLine | undefined {
  if (!LOOKS_RIGHT.test(line) || !line.trimEnd().endsWith("}")) return undefined;
  // Loggers put a time before it.
  const text = line.slice(line.indexOf("{"));
  const json = parseJson(text);
  if (!isObject(json)) return undefined;
  if (TYPES.has(own(json, "type")) && isObject(own(json, "data"))) {
    const [read] = decode(text);
    return { wire: text.trimEnd(), ...(read?.ok === true && { message: read.value }) };
  }
  const found = membersLine(json) ?? markLine(json) ?? nodeLine(json) ?? eventLine(json);
  if (found?.message === undefined) return undefined;
  const instance = numberOf(own(json, "instance"));
  const message = { ...found.message, ...timeOf(json) };
  return { ...found, message, ...(instance !== undefined && { instance }) };
}

/** Each node begins as a follower in term 0. */
function membersLine(json: JsonObject): PrintedLine | undefined {
  const { members: listed, test: _test, ts: _ts, time: _time, ...others } = json;
  const members = readNodeNames(listed);
  // Logs of other systems have members, too.
  if (members.length === 0 || Object.keys(others).length > 0) return undefined;
  const raft = { term: 0 };
  const nodes = members.map((name) => ({ uuid: name, commonName: name, state: "follower", raft }));
  const mark = markIn(json);
  return { message: { type: "state", nodes }, members, ...(mark && { mark }) };
}

function markLine(json: JsonObject): PrintedLine | undefined {
  const mark = markIn(json);
  return mark && { message: markEvent(json), mark };
}

function nodeLine(json: JsonObject): PrintedLine | undefined {
  const name = readNodeName(own(json, "node"));
  if (name === undefined) return undefined;
  const role = optionalText(own(json, "role"))?.toLowerCase();
  const state = role === "down" || role === "stopped" ? "inactive" : role;
  const facts: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(json)) {
    const plain = key.toLowerCase().replaceAll("_", "");
    const fact = FACTS.get(plain);
    if (fact !== undefined) facts[fact] = numberOf(value);
    else if (plain === "votedfor") facts["votedFor"] = votedForOf(value);
  }
  const raft = raftFacts(facts);
  // Many logs name a node in each line.
  if (state === undefined && raft === undefined) return undefined;
  return {
    message: nodeChange(name, { ...(state !== undefined && { state }), ...(raft && { raft }) }),
  };
}

export function nodeChange(uuid: string, facts: Omit<NodeReport, "uuid">): Message {
  return { type: "nodechange", action: "update", node: { uuid, commonName: uuid, ...facts } };
}

function eventLine(json: JsonObject): PrintedLine | undefined {
  const { from, to, kind, ts: _ts, time: _time, outcome, latencyMs, ...payload } = json;
  const source = readNodeName(from);
  const target = readNodeName(to);
  if (source === undefined || target === undefined) return undefined;
  const fields = new RaftFields({ payload });
  const name = typeof kind === "string" ? kind : unnamedKind(payload, fields);
  if (name === undefined) return undefined;
  const latency = numberOf(latencyMs);
  const hasOutcome = outcome === "dropped" || outcome === "refused" || outcome === "delivered";
  const sent = { name: kindName(name), fields };
  const message: EventMessage = {
    type: "event",
    source,
    target,
    details: messageKindOf(sent.name, sent.fields),
    ...(latency !== undefined && { latencyMs: latency }),
    ...(hasOutcome && { outcome }),
    ...(Object.keys(payload).length > 0 && { payload }),
  };
  return { message, sent };
}

/** Without `kind`, only a term makes it a message of Raft. A `level` makes it a line of a log. */
function unnamedKind(payload: JsonObject, fields: RaftFields): string | undefined {
  if (!fields.has("term") || own(payload, "level") !== undefined) return undefined;
  const [name = "message"] = KIND_KEYS.flatMap((key) => optionalText(own(payload, key)) ?? []);
  return name;
}

/** Where nodes are numbered, -1 is often nobody. */
function votedForOf(value: unknown): unknown {
  if (value === null || (numberOf(value) ?? 0) < 0) return "";
  return typeof value === "number" ? String(value) : value;
}

/** Milliseconds per unit of a Unix time: seconds, microseconds and nanoseconds. */
const UNITS = [1e3, 1e-3, 1e-6];
/** From the year 2001 to 2100, in milliseconds. */
const EARLIEST = 1e12;
const LATEST = 4.1e12;

function timeOf(json: JsonObject): { readonly ts?: number } {
  const time = own(json, "ts") ?? own(json, "time");
  // oxlint-disable-next-line no-restricted-globals -- it only computes, and reads no clock
  const ts = numberOf(time) ?? Date.parse(optionalText(time) ?? "");
  if (!Number.isFinite(ts)) return {};
  return { ts: ts * (UNITS.find((unit) => ts * unit >= EARLIEST && ts * unit < LATEST) ?? 1) };
}
