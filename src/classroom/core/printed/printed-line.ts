/**
 * Reads what a Raft program prints about itself, one JSON object a line, among other output: a
 * message of the Export API, or one of its short forms:
 * `{"node":"S1","role":"leader","term":3}`,
 * `{"from":"S1","to":"S2","kind":"request-vote","term":3}`, at the beginning of a cluster
 * `{"members":["S1","S2","S3"]}`, and what a test says.
 */
import { type JsonObject, isObject, parseJson } from "#viewer/core/base/index.ts";
import {
  type EventMessage,
  type Message,
  type NodeReport,
  RAFT_NUMBERS,
  RaftFields,
  decode,
  encode,
  numberOf,
  ownField,
  raftFacts,
  optionalText,
  parseNodeState,
} from "#viewer/core/protocol/index.ts";
import { kindName, messageKindOf } from "./message-kind.ts";
import { type TestMark, markEvent, markIn, readNodeName, readNodeNames } from "./test-marks.ts";

/** A cheap test for our lines' keys, so that most other output need not be parsed. */
const LOOKS_RIGHT = /"(?:node|from|members|type|start|stop|network|step|failed|passed)"\s*:/;
/** Matches a fragment of one of our JSON lines. */
const LOOKS_TORN = /"(?:kind|role|members)"\s*:.*"ts"|\{"(?:node|from|members)"\s*:/;
const TYPES = new Set<unknown>(["state", "nodechange", "event"]);
const KIND_KEYS = ["type", "rpc", "method"];
/**
 * Maps the accepted spellings of a node's fields, in lower case and without `_`, to their names.
 */
const FACTS: ReadonlyMap<string, string> = new Map([
  ...RAFT_NUMBERS.map((name) => [name.toLowerCase(), name] as const),
  ["currentterm", "term"],
]);

export interface PrintedLine {
  /** The decoded line. Absent if the line is an invalid message of the Export API. */
  readonly message?: Message;
  /** The original text, if the line is already a message of the Export API. */
  readonly wire?: string;
  readonly mark?: TestMark;
  /** The names in a `members` line. */
  readonly members?: readonly string[];
  /** The number of the node's instance that wrote the line. It grows with each restart. */
  readonly instance?: number;
  /** The node's role as it was printed, if that is none that we know. */
  readonly unknownRole?: string;
  /** A message's kind in the program's words, and its fields. */
  readonly sent?: { readonly name: string; readonly fields: RaftFields };
}

/** The frame that an exporter would send; undefined if the line says nothing of Raft. */
export function frameInLine(line: string): string | undefined {
  const found = readLine(line);
  return found && frameOf(found);
}

/** Encodes a line as one frame, together with the messages in `more` that were inferred from it. */
export function frameOf({ message, wire }: PrintedLine, more: readonly Message[] = []): string {
  if (wire !== undefined || message === undefined) return wire ?? "";
  if (more.length === 0) return encode(message);
  const time = message.ts === undefined ? {} : { ts: message.ts };
  return `[${[message, ...more].map((each) => encode({ ...each, ...time })).join(",")}]`;
}

/**
 * Whether an unreadable line has pieces of ours, as when two processes write to one file at once.
 */
export function isTorn(line: string): boolean {
  return LOOKS_TORN.test(line) && parseJson(line.slice(line.indexOf("{"))) === undefined;
}

export function readLine(line: string): PrintedLine | undefined {
  if (!LOOKS_RIGHT.test(line) || !line.trimEnd().endsWith("}")) return undefined;
  // Skip any prefix before the JSON, such as a logger's timestamp.
  const text = line.slice(line.indexOf("{"));
  const json = parseJson(text);
  if (!isObject(json)) return undefined;

  if (TYPES.has(ownField(json, "type")) && isObject(ownField(json, "data"))) {
    const [read] = decode(text);
    return { wire: text.trimEnd(), ...(read?.ok === true && { message: read.value }) };
  }

  const found = membersLine(json) ?? markLine(json) ?? nodeLine(json) ?? eventLine(json);
  if (found?.message === undefined) return undefined;

  const instance = numberOf(ownField(json, "instance"));
  const message = { ...found.message, ...timeOf(json) };
  return { ...found, message, ...(instance !== undefined && { instance }) };
}

/** Reads a `members` line as a state in which each node is a follower in term 0. */
function membersLine(json: JsonObject): PrintedLine | undefined {
  const { members: listed, test: _test, ts: _ts, time: _time, ...others } = json;
  const members = readNodeNames(listed);
  // Reject a line with further fields: other systems' logs also have a `members` field.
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
  const name = readNodeName(ownField(json, "node"));
  if (name === undefined) return undefined;

  const printedRole = optionalText(ownField(json, "role"));
  const role = printedRole?.toLowerCase();
  const state = role === "down" || role === "stopped" ? "inactive" : role;
  const facts: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(json)) {
    const plain = key.toLowerCase().replaceAll("_", "");
    const fact = FACTS.get(plain);
    if (fact !== undefined) {
      facts[fact] = numberOf(value);
    } else if (plain === "votedfor") {
      facts["votedFor"] = votedForOf(value);
    }
  }

  const raft = raftFacts(facts);
  // A `node` field alone is not enough, because many unrelated logs have one in each line.
  if (state === undefined && raft === undefined) return undefined;

  const parsed = parseNodeState(state ?? "");
  const isUnknown = parsed.role === undefined && parsed.otherWords.length > 0;
  return {
    message: nodeChange(name, { ...(state !== undefined && { state }), ...(raft && { raft }) }),
    ...(isUnknown && printedRole !== undefined && { unknownRole: printedRole }),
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

/**
 * Finds a name for a message without a `kind`. The line must have a term, and must not have a
 * `level`, which marks ordinary log output.
 */
function unnamedKind(payload: JsonObject, fields: RaftFields): string | undefined {
  if (!fields.has("term") || ownField(payload, "level") !== undefined) return undefined;
  const [name = "message"] = KIND_KEYS.flatMap((key) => optionalText(ownField(payload, key)) ?? []);
  return name;
}

/**
 * Normalises `votedFor` to a string. Null and negative numbers mean that the node has not voted.
 */
function votedForOf(value: unknown): unknown {
  if (value === null || (numberOf(value) ?? 0) < 0) return "";
  return typeof value === "number" ? String(value) : value;
}

/** The factors that convert seconds, microseconds and nanoseconds to milliseconds. */
const UNITS = [1e3, 1e-3, 1e-6];
/** The range of plausible Unix times, in milliseconds: the years 2001 to 2100. */
const EARLIEST = 1e12;
const LATEST = 4.1e12;

function timeOf(json: JsonObject): { readonly ts?: number } {
  const time = ownField(json, "ts") ?? ownField(json, "time");
  // oxlint-disable-next-line no-restricted-globals -- it only computes, and reads no clock
  const ts = numberOf(time) ?? Date.parse(optionalText(time) ?? "");
  if (!Number.isFinite(ts)) return {};
  return { ts: ts * (UNITS.find((unit) => ts * unit >= EARLIEST && ts * unit < LATEST) ?? 1) };
}
