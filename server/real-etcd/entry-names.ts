/** Says what an entry of etcd's log does. The numbers are those of its `raft_internal.proto`. */
import { displayText, isObject, maskField, parseJson } from "../../src/core/base/index.ts";
import type { EntryName } from "../../src/core/stream/protocol/index.ts";
import { FieldReader, bytesIn, numberIn } from "./field-reader.ts";
import { attemptSkippedAs } from "./serial-numbers.ts";
import type { WireEntry } from "./wire-decoder.ts";

const OTHER: EntryName = { kind: "other" };
const LABEL_LENGTH = 60;
/** How many bytes of a key or value are read: enough for a label, and to mask a whole secret. */
const TEXT_BYTES = 512;

const CHANGE_OF_ONE_MEMBER = 1;
const MEMBER_CHANGES = ["add voter", "remove member", "update member", "add learner"];

const TXN = { request: 6, compare: 1, success: 2, failure: 3 };
/** The fields of one operation in a transaction. */
const OPERATION = { put: 2, delete: 3, txn: 4 };

/** The requests whose content is not shown. */
const PLAIN_REQUESTS: ReadonlyMap<number, EntryName> = new Map([
  [3, { kind: "read" }],
  [7, { kind: "compaction" }],
  [8, { kind: "lease", label: "lease granted" }],
  [9, { kind: "lease", label: "lease revoked" }],
  [10, { kind: "alarm" }],
  [11, { kind: "lease", label: "lease checkpoint" }],
]);
/** These requests hold passwords and tokens, so they are never opened. */
const AUTH = { first: 1_000, last: 1_299 };

export function nameOfEntry({ type, data }: Pick<WireEntry, "type" | "data">): EntryName {
  try {
    if (type === CHANGE_OF_ONE_MEMBER) return named("members", MEMBER_CHANGES[numberIn(data, 2)]);
    if (type !== 0) return { kind: "members" };
    return data.length === 0 ? { kind: "no-op" } : nameOfRequest(data);
  } catch {
    return OTHER;
  }
}

/** The id of the attempt, if the entry is a write of the demo's client. */
export function attemptIn({ type, data }: WireEntry): number | undefined {
  try {
    return type === 0 ? attemptOf(bytesIn(data, TXN.request)) : undefined;
  } catch {
    return undefined;
  }
}

function attemptOf(txn: Buffer): number | undefined {
  return attemptSkippedAs(textIn(bytesIn(bytesIn(txn, TXN.failure), OPERATION.put), 1));
}

/** A request has an id, a header, and one field that says what to do. */
function nameOfRequest(data: Buffer): EntryName {
  const reader = new FieldReader(data);
  while (reader.next()) {
    const { field } = reader;
    const body = reader.bytes();
    if (field === 2) return nameOfOldRequest(data);
    if (field === 4) return nameOfPut(body);
    if (field === 5) return nameOfDelete(body);
    if (field === TXN.request) return nameOfTxn(body);
    if (field === 1_300) return named("set-up", `v${textIn(body, 1)}`);
    if (field === 1_301) return named("set-up", `${textIn(bytesIn(body, 2), 1)} up`);
    if (field >= AUTH.first && field <= AUTH.last) return { kind: "auth" };
    const plain = PLAIN_REQUESTS.get(field);
    if (plain !== undefined) return plain;
  }
  return OTHER;
}

function nameOfPut(put: Buffer): EntryName {
  const keepsValue = numberIn(put, 5) !== 0;
  const key = textIn(put, 1);
  // Mask the value by itself: within the label, a password would be masked only up to a space.
  const value = maskField(key, textIn(put, 2));
  return named("write", keepsValue ? `touch ${key}` : `${key} = ${value}`);
}

function nameOfDelete(request: Buffer): EntryName {
  const isRange = bytesIn(request, 2).length > 0;
  return named("write", `delete ${textIn(request, 1)}${isRange ? "…" : ""}`);
}

/** Names a transaction. The log doesn't say which branch was taken, so the name claims neither. */
function nameOfTxn(txn: Buffer): EntryName {
  if (attemptOf(txn) !== undefined)
    return nameOfPut(bytesIn(bytesIn(txn, TXN.success), OPERATION.put));
  const success = changesIn(txn, TXN.success);
  if (bytesIn(txn, TXN.compare).length === 0) return named("txn", success && `txn: ${success}`);
  const failure = changesIn(txn, TXN.failure);
  if (success && failure) return named("txn", `txn: either ${success} or ${failure}`);
  const only = success ?? failure;
  return named("txn", only && `txn: maybe ${only}`);
}

/** Names the first change in a transaction's branch, and adds "…" if there are more. */
function changesIn(txn: Buffer, branch: number): string | undefined {
  const reader = new FieldReader(txn);
  let first: string | undefined;
  while (reader.next()) {
    const change = reader.field === branch ? changeBy(reader.bytes()) : undefined;
    if (first !== undefined && change !== undefined) return `${first}, …`;
    first ??= change;
  }
  return first;
}

function changeBy(operation: Buffer): string | undefined {
  const reader = new FieldReader(operation);
  reader.next();
  if (reader.field === OPERATION.put) return nameOfPut(reader.bytes()).label;
  if (reader.field === OPERATION.delete) return nameOfDelete(reader.bytes()).label;
  return reader.field === OPERATION.txn ? "another txn" : undefined;
}

/**
 * Names a request in the format of etcd 2, in which members up to 3.5 announce their names and the
 * cluster's version.
 */
function nameOfOldRequest(request: Buffer): EntryName {
  const path = textIn(request, 3);
  if (path === "/0/version") return named("set-up", `v${textIn(request, 4)}`);
  if (!/^\/0\/members\/\w+\/attributes$/.test(path)) return OTHER;
  const attributes = parseJson(textIn(request, 4));
  const name = isObject(attributes) ? attributes["name"] : undefined;
  return named("set-up", typeof name === "string" ? `${name} up` : undefined);
}

function textIn(message: Buffer, field: number): string {
  return bytesIn(message, field).toString("utf8", 0, TEXT_BYTES);
}

function named(kind: string, label: string | undefined): EntryName {
  return label === undefined ? { kind } : { kind, label: displayText(label, LABEL_LENGTH) };
}
