/**
 * Marks are the lines that a test prints about itself and the nodes. In a stream a mark is an event
 * without source and target, so that every release lists it without drawing it.
 */
import { type JsonObject, displayText } from "#viewer/core/base/index.ts";
import {
  type EventMessage,
  type Message,
  isHashed,
  keysOfCommand,
  numberOf,
  ownField,
  optionalText,
} from "#viewer/core/protocol/index.ts";

export type TestMark =
  | { readonly type: "test"; readonly name: string }
  /**
   * A node starts or stops. `instance` says that its reports carry instance numbers from here on.
   */
  | { readonly type: "start" | "stop" | "instance"; readonly node: string }
  /** The network has changed: each node reaches only the nodes of its own group. */
  | { readonly type: "network"; readonly groups: readonly (readonly string[])[] }
  | { readonly type: "step"; readonly text: string; readonly passed?: boolean }
  | { readonly type: "failed"; readonly text: string }
  | { readonly type: "passed" }
  | {
      readonly type: "applied";
      readonly node: string;
      readonly index: number;
      /** The applied command, as JSON. One that was hashed begins with what is left of it. */
      readonly command?: string;
      /** The keys that the command was hashed with, by `keysOfCommand`. */
      readonly keys?: string;
      readonly isSnapshot: boolean;
    }
  /** Whether the caller got the reply to its request. */
  | {
      readonly type: "received";
      readonly node: string;
      readonly call: number;
      readonly isReceived: boolean;
    };

const KIND = "test";
const TEXT_LIMIT = 500;
/**
 * The extra fields that a mark may have. A line with any other is taken for unrelated log output.
 */
export const EXTRA_FIELDS: ReadonlySet<string> = new Set([
  "ts",
  "time",
  "passed",
  "members",
  "instance",
]);

/** Reads a node's name, which may be a string or a number. */
export function readNodeName(value: unknown): string | undefined {
  if (typeof value === "number") return String(value);
  return optionalText(value) || undefined;
}

export function readNodeNames(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.flatMap((name) => readNodeName(name) ?? []) : [];
}

/** Wraps a mark's line in an event, whose payload has all its fields except the time. */
export function markEvent({ ts: _ts, time: _time, ...payload }: JsonObject): EventMessage {
  return { type: "event", source: "", target: "", details: KIND, payload };
}

export function testMarkOf(message: Message): TestMark | undefined {
  const isMark = message.type === "event" && message.details === KIND && message.source === "";
  return isMark ? markIn(message.payload ?? {}) : undefined;
}

export function markIn(json: JsonObject): TestMark | undefined {
  const node = readNodeName(ownField(json, "node") ?? ownField(json, "from"));
  if (node !== undefined) return nodeMarkIn(json, node);

  const keys = Object.keys(json).filter((key) => !EXTRA_FIELDS.has(key));
  const [key = "passed"] = keys;
  const value = ownField(json, key);
  if (keys.length > 1 || value === undefined) return undefined;

  const text = displayText(readNodeName(value) ?? "", TEXT_LIMIT);
  const passed = ownField(json, "passed");
  switch (key) {
    case "test":
      return readNodeNames(ownField(json, "members")).length > 0
        ? { type: key, name: text }
        : undefined;
    case "start":
    case "stop":
      return text === "" ? undefined : { type: key, node: readNodeName(value) ?? "" };
    case "network":
      return Array.isArray(value) ? { type: key, groups: value.map(readNodeNames) } : undefined;
    case "step":
      return text === ""
        ? undefined
        : { type: key, text, ...(typeof passed === "boolean" && { passed }) };
    case "failed":
      return value === false ? undefined : { type: key, text };
    case "passed":
      return value === false ? { type: "failed", text: "" } : { type: key };
    default:
      return undefined;
  }
}

/** Writes a command so that two are equal if their texts are: `"put token=***" #3f9a1c2e77b04d15`. */
function commandText(command: unknown): string {
  if (!isHashed(command)) return JSON.stringify(command);
  return `${"masked" in command ? `${JSON.stringify(command.masked)} ` : ""}#${command.hash}`;
}

function nodeMarkIn(json: JsonObject, node: string): TestMark | undefined {
  if (ownField(json, "role") !== undefined || ownField(json, "kind") !== undefined) {
    return undefined;
  }

  const index = numberOf(ownField(json, "applied"));
  const call = numberOf(ownField(json, "call"));
  const command = ownField(json, "command");
  const isReceived = ownField(json, "received");
  if (index !== undefined) {
    const isSnapshot = ownField(json, "snapshot") === true;
    const what = command !== undefined && {
      command: commandText(command),
      keys: keysOfCommand(command),
    };
    return { type: "applied", node, index, ...what, isSnapshot };
  }

  if (call !== undefined && typeof isReceived === "boolean") {
    return { type: "received", node, call, isReceived };
  }

  const isInstance = ownField(json, "instance") !== undefined && Object.keys(json).length === 2;
  return isInstance ? { type: "instance", node } : undefined;
}
