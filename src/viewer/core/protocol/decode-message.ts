/**
 * Checks one message's parsed JSON, and turns it into a `Message` or a `DecodeError`. An event may
 * be flat, as in the specification, or nested in `data.event` beside empty fields, as the Go
 * exporter sends it. See docs/reference/pfsd.md.
 *
 * One message can give several results. For example, a `state` of three nodes, one of which has no
 * uuid, gives a `state` of the other two, and then an error.
 */
import {
  type JsonObject,
  type Result,
  displayText,
  isObject,
  ok,
  rewriteJson,
} from "../base/index.ts";
import type {
  ElectionTimerReport,
  EventMessage,
  Message,
  NodeChangeAction,
  NodeChangeMessage,
  NodeReport,
  DeliveryOutcome,
  StateMessage,
} from "./message.ts";
import { clientRequests } from "./client-request.ts";
import { readDetails } from "./details.ts";
import { isPlainName } from "./details-kind.ts";
import { NODE_FIELD_TYPES } from "./node-fields.ts";
import { readOrigin } from "./origin.ts";
import { raftFacts } from "./raft-facts.ts";
import { finite, typeNameOf, ownField, optionalText } from "./read-field.ts";
import type { DecodeError, RefusalReason, Refuse } from "./refusal.ts";
import { findSharedUuid } from "./shared-uuid.ts";
import { readUuid } from "./uuid.ts";

/** The most nodes in one `state`. */
const NODES_LIMIT = 20_000;
/** The longest uuid, in UTF-16 units: many tables hold it as a key. */
export const UUID_LIMIT = 1_024;
/** The most errors listed for one `state`. A final error says how many were omitted. */
const REFUSALS_LIMIT = 20;

export type DecodeResult = Result<Message, DecodeError> & {
  /** The message was accepted without a number in `raft` that is below -1. */
  readonly hasLowNumber?: true;
};

/** A shortcut for nearly all frames: one valid event, with uuids as text and a word as details. */
export function decodeOrdinaryEvent(json: unknown): EventMessage | undefined {
  if (!isObject(json) || json["type"] !== "event" || !isObject(json["data"])) return undefined;
  const fields = findEventFields(json["data"]);
  if (fields === undefined) return undefined;

  const { source, target, details } = fields;
  if (typeof source !== "string" || typeof target !== "string") return undefined;
  if (source.length + target.length > UUID_LIMIT || !isPlainName(details)) return undefined;

  return addEventOptions({ type: "event", source, target, details }, fields, json);
}

/** Adds the message to `into`, with an error for each part of it that is invalid. */
export function decodeMessage(json: unknown, into: DecodeResult[], refuse: Refuse): void {
  if (!isObject(json)) {
    const sentence = (): string =>
      `A message must be an object with "type" and "data"; this is ${typeNameOf(json)}.`;
    into.push(refuse("not-a-message", sentence, json));
    return;
  }

  // Read these fields directly, because `ownField()` is slow under load. That is safe:
  // `Object.prototype` has neither name.
  const { type, data } = json;
  if (type !== "event" && type !== "nodechange" && type !== "state") {
    into.push(refuse("unknown-type", () => whyUnknownType(json), json));
    return;
  }

  if (!isObject(data)) {
    const sentence = (): string =>
      `"data" of ${type} must be an object; it is ${typeNameOf(data)}.`;
    into.push(refuse("wrong-shape", sentence, json));
    return;
  }

  if (type === "event") {
    decodeEvent(json, data, into, refuse);
  } else if (type === "nodechange") {
    decodeNodeChange(json, data, into, refuse);
  } else {
    decodeState(json, data, into, refuse);
  }
}

/** In a shared recording, the type of a message that stands for one which was refused. */
export const LEFT_OUT_TYPE = "…";

function whyUnknownType(json: JsonObject): string {
  const { type } = json;
  if (type === LEFT_OUT_TYPE) return "A message was refused, and left out when this was shared.";
  if (typeof type === "string") {
    return `The type "${displayText(type, 60)}" is unknown; known are state, nodechange and event.`;
  }
  if (type === undefined && "Type" in json) {
    return '"Type" must be written "type", without the capital. In Go, give each field a json tag.';
  }
  return `"type" must be text; it is ${typeNameOf(type)}.`;
}

function decodeEvent(
  json: JsonObject,
  data: JsonObject,
  into: DecodeResult[],
  refuse: Refuse,
): void {
  const fields = findEventFields(data);
  if (fields === undefined) {
    const sentence = (): string => "An event must say at least one of source, target and details.";
    into.push(refuse("wrong-shape", sentence, json));
    return;
  }

  const source = readUuid(fields["source"] ?? "");
  const target = readUuid(fields["target"] ?? "");
  if (source === undefined || target === undefined) {
    const sentence = (): string =>
      `An event's source and target must be text or numbers; they are ` +
      `${typeNameOf(fields["source"])} and ${typeNameOf(fields["target"])}.`;
    into.push(refuse("wrong-shape", sentence, json));
    return;
  }

  if (source.length > UUID_LIMIT || target.length > UUID_LIMIT) {
    const [end, uuid] = source.length > UUID_LIMIT ? ["source", source] : ["target", target];
    into.push(refuse("wrong-shape", () => describeLongUuid(`An event's ${end}`, uuid), json));
    return;
  }

  const details = fields["details"] ?? "";
  const event: EventMessage = isPlainName(details)
    ? { type: "event", source, target, details }
    : { type: "event", source, target, ...readDetails(details, [source, target]) };
  into.push(ok(addEventOptions(event, fields, json)));
}

/**
 * Finds the event's fields. The nested event wins if it has a source or a target; then the flat
 * fields; then nested fields that only have details.
 */
function findEventFields(data: JsonObject): JsonObject | undefined {
  const nested = data["event"];
  if (!isObject(nested)) return hasEventFields(data) ? data : undefined;
  if ((nested["source"] ?? "") !== "" || (nested["target"] ?? "") !== "") return nested;
  if (hasEventFields(data)) return data;
  return hasEventFields(nested) ? nested : undefined;
}

function hasEventFields({ source, target, details }: JsonObject): boolean {
  return (source ?? target ?? details) != null;
}

type Writable<T> = { -readonly [K in keyof T]: T[K] };

/** Adds the valid optional fields to the event, in place. An invalid one is no error. */
function addEventOptions(event: EventMessage, fields: JsonObject, json: JsonObject): EventMessage {
  const full = event as Writable<EventMessage>;

  const id = optionalText(fields["id"]);
  if (id !== undefined) full.id = id;

  const latencyMs = finite(fields["latencyMs"]);
  if (latencyMs !== undefined && latencyMs >= 0) full.latencyMs = latencyMs;

  const outcome = fields["outcome"];
  if (isOutcome(outcome)) full.outcome = outcome;

  const payload = fields["payload"];
  if (isObject(payload)) full.payload = payload;

  return addTsAndSeq(full, json);
}

function isOutcome(value: unknown): value is DeliveryOutcome {
  return value === "delivered" || value === "dropped" || value === "refused";
}

function addTsAndSeq<M extends Message>(message: M, json: JsonObject): M {
  const stamped = message as Writable<Message>;
  const ts = finite(json["ts"]);
  if (ts !== undefined) stamped.ts = ts;
  const seq = json["seq"];
  if (Number.isSafeInteger(seq)) stamped.seq = seq as number;
  return message;
}

/** Attaches explanations and problems unparsed. They are validated when they are needed. */
function addDiagnosis<M extends NodeChangeMessage | StateMessage>(message: M, json: JsonObject): M {
  for (const key of ["explanations", "problems"] as const) {
    const list = ownField(json, key);
    if (Array.isArray(list)) {
      (message as Writable<StateMessage>)[key] = list.filter(isObject).map(withoutNulls);
    }
  }
  return addTsAndSeq(message, json);
}

/** Removes the fields that are null, at any depth. */
function withoutNulls(json: JsonObject): JsonObject {
  return rewriteJson(json, {
    text: (_, text) => text,
    object: (_, object) =>
      Object.values(object).includes(null)
        ? Object.fromEntries(Object.entries(object).filter(([, value]) => value !== null))
        : object,
  });
}

function readAction(value: unknown): NodeChangeAction | undefined {
  if (value === "add" || value === "update" || value === "delete") return value;
  // An old client says "change".
  if (value === "change") return "update";
  return undefined;
}

function decodeNodeChange(
  json: JsonObject,
  data: JsonObject,
  into: DecodeResult[],
  refuse: Refuse,
): void {
  const sent = ownField(data, "action");
  const action = readAction(sent);
  if (action === undefined) {
    const sentence = (): string => {
      const what = typeof sent === "string" ? `"${displayText(sent, 60)}"` : typeNameOf(sent);
      return `The action of a nodechange must be add, update or delete; it is ${what}.`;
    };
    into.push(refuse("unknown-action", sentence, json));
    return;
  }

  const errors: NodeErrors = { refusals: [], unlisted: 0 };
  // Errors quote the whole message, since it has only this one node.
  const refuseMessage: Refuse = (reason, sentence) => refuse(reason, sentence, json);
  const node = decodeNode(ownField(data, "node"), "data.node", errors, refuseMessage);
  if (node !== undefined) {
    into.push(accepted(addDiagnosis({ type: "nodechange", action, node }, json), errors));
  }

  into.push(...errors.refusals);
}

function decodeState(
  json: JsonObject,
  data: JsonObject,
  into: DecodeResult[],
  refuse: Refuse,
): void {
  // Go omits an empty list, or writes null.
  const list = ownField(data, "nodes") ?? [];
  if (!Array.isArray(list)) {
    const sentence = (): string => `"nodes" of state must be an array; it is ${typeNameOf(list)}.`;
    into.push(refuse("wrong-shape", sentence, json));
    return;
  }

  if (list.length > NODES_LIMIT) {
    const sentence = (): string =>
      `The state has ${list.length} nodes; at most ${NODES_LIMIT} are read.`;
    into.push(refuse("too-many-nodes", sentence, json));
    return;
  }

  const errors: NodeErrors = { refusals: [], unlisted: 0 };
  const nodes: NodeReport[] = [];
  for (const [index, item] of list.entries()) {
    const node = decodeNode(item, `data.nodes[${index}]`, errors, refuse);
    if (node !== undefined) nodes.push(node);
  }

  if (errors.unlisted > 0) {
    const sentence = (): string =>
      `${errors.unlisted} more problems in the nodes of this state are not listed.`;
    errors.refusals.push(refuse("wrong-shape", sentence, json));
  }

  const shared = findSharedUuid(nodes);
  if (shared !== undefined) {
    const sentence = (): string =>
      `The state gives the uuid "${displayText(shared, 60)}" to nodes that differ; they are shown as one.`;
    errors.refusals.push(refuse("shared-uuid", sentence, json));
  }

  // An unreadable state must not empty the picture.
  if (nodes.length === 0 && list.length > 0) {
    into.push(...errors.refusals);
    return;
  }

  const message: Writable<StateMessage> = { type: "state", nodes };
  if (ownField(data, "partial") === true) message.partial = true;
  const origin = readOrigin(ownField(data, "origin") ?? ownField(json, "origin"));
  if (origin !== undefined) message.origin = origin;

  // The valid nodes are passed on. An error follows for each invalid one.
  into.push(accepted(addDiagnosis(message, json), errors));
  into.push(...errors.refusals);
}

/** The errors in the nodes of one message, and the number of errors that were not listed. */
interface NodeErrors {
  readonly refusals: DecodeResult[];
  unlisted: number;
  hasLowNumber?: true;
}

function accepted(message: Message, { hasLowNumber }: NodeErrors): DecodeResult {
  return hasLowNumber ? { ...ok(message), hasLowNumber } : ok(message);
}

const CHECKED_FIELDS = Object.entries({ ...NODE_FIELD_TYPES, state: "string" } as const);
const TYPE_NAMES = { string: "text", number: "a finite number", boolean: "true or false" };

/**
 * Returns the node without its invalid fields, or undefined if it has no valid uuid. `where` is its
 * place in the message, such as `data.nodes[2]`.
 */
function decodeNode(
  json: unknown,
  where: string,
  errors: NodeErrors,
  refuse: Refuse,
): NodeReport | undefined {
  const addError = (reason: RefusalReason, sentence: () => string): void => {
    if (errors.refusals.length >= REFUSALS_LIMIT) {
      errors.unlisted += 1;
    } else {
      errors.refusals.push(refuse(reason, sentence, json));
    }
  };

  if (!isObject(json)) {
    addError("wrong-shape", () => `${where} must be an object; it is ${typeNameOf(json)}.`);
    return undefined;
  }

  const sent = ownField(json, "uuid");
  const uuid = readUuid(sent);
  if (uuid === undefined || uuid === "") {
    const what = uuid === "" ? "empty" : typeNameOf(sent);
    const reason = uuid === "" || sent === undefined ? "empty-uuid" : "wrong-shape";
    addError(reason, () => `${where}.uuid must be a non-empty text; it is ${what}.`);
    return undefined;
  }

  if (uuid.length > UUID_LIMIT) {
    addError("wrong-shape", () => describeLongUuid(`${where}.uuid`, uuid));
    return undefined;
  }

  const node: Writable<NodeReport> & Record<string, unknown> = { uuid };
  for (const [name, type] of CHECKED_FIELDS) {
    const value = json[name] ?? undefined;
    // JSON.parse reads 1e999 as Infinity, which could not be encoded again.
    if (typeof value === type && value !== Infinity && value !== -Infinity) {
      node[name] = value;
    } else if (value !== undefined) {
      addError(
        "wrong-shape",
        () => `${where}.${name} must be ${TYPE_NAMES[type]}; it is ${typeNameOf(value)}.`,
      );
    }
  }

  const raft = raftFacts(ownField(json, "raft"), () => {
    errors.hasLowNumber = true;
    // Even if no other fact is left, the node must not keep its previous number.
    node.raft = {};
  });
  if (raft !== undefined) node.raft = raft;

  const timer = readElectionTimer(json["electionTimer"]);
  if (timer !== undefined) node.electionTimer = timer;

  const requests = json["requests"];
  if (Array.isArray(requests)) node.requests = clientRequests(requests);

  return node;
}

/**
 * Reads a node's election timer. Impossible values are ignored, like a Raft fact of the wrong type.
 */
function readElectionTimer(json: unknown): ElectionTimerReport | undefined {
  if (!isObject(json)) return undefined;
  const timeoutMs = finite(json["timeoutMs"]) ?? 0;
  const leftMs = finite(json["leftMs"]) ?? -1;
  return timeoutMs >= 1 && leftMs >= 0 && leftMs <= timeoutMs ? { timeoutMs, leftMs } : undefined;
}

function describeLongUuid(where: string, uuid: string): string {
  return `${where} has ${uuid.length} characters; a uuid has at most ${UUID_LIMIT}.`;
}
