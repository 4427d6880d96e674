/** Says what an entry of etcd's log does. The numbers are those of its `raft_internal.proto`. */
import { displayText, isObject, maskField, parseJson } from "#viewer/core/base/index.ts";
import type { EntryName } from "#viewer/core/protocol/index.ts";
import {
  bytesIn,
  bytesTag,
  numberIn,
  numberTag,
  readBytes,
  readerOf,
  seekField,
  skipField,
} from "./protobuf-fields.ts";
import { attemptSkippedAs } from "./serial-numbers.ts";
import type { WireEntry } from "./wire-decoder.ts";

const OTHER: EntryName = { kind: "other" };
const LABEL_LENGTH = 60;
/** How many bytes of a key or value are read: enough for a label, and to mask a whole secret. */
const TEXT_BYTES = 512;

const CHANGE_OF_ONE_MEMBER = 1;
const MEMBER_CHANGES = ["add voter", "remove member", "update member", "add learner"];

const REQUEST = {
  range: bytesTag(3),
  put: bytesTag(4),
  delete: bytesTag(5),
  txn: bytesTag(6),
  compaction: bytesTag(7),
  leaseGrant: bytesTag(8),
  leaseRevoke: bytesTag(9),
  alarm: bytesTag(10),
  leaseCheckpoint: bytesTag(11),
  setVersion: bytesTag(1_300),
  setAttributes: bytesTag(1_301),
};
const V2_REQUEST = { method: bytesTag(2), path: bytesTag(3), value: bytesTag(4) };
const MEMBER_CHANGE = { type: numberTag(2) };
const PUT = { key: bytesTag(1), value: bytesTag(2), ignoreValue: numberTag(5) };
const DELETE = { key: bytesTag(1), rangeEnd: bytesTag(2) };
const TXN = { compare: bytesTag(1), success: bytesTag(2), failure: bytesTag(3) };
/** The fields of one operation in a transaction. */
const OPERATION = { put: bytesTag(2), delete: bytesTag(3), txn: bytesTag(4) };
const SET_VERSION = { version: bytesTag(1) };
const SET_ATTRIBUTES = { attributes: bytesTag(2) };
const ATTRIBUTES = { name: bytesTag(1) };

/** The requests whose content is not shown. */
const PLAIN_REQUESTS: ReadonlyMap<number, EntryName> = new Map([
  [REQUEST.range, { kind: "read" }],
  [REQUEST.compaction, { kind: "compaction" }],
  [REQUEST.leaseGrant, { kind: "lease", label: "lease granted" }],
  [REQUEST.leaseRevoke, { kind: "lease", label: "lease revoked" }],
  [REQUEST.alarm, { kind: "alarm" }],
  [REQUEST.leaseCheckpoint, { kind: "lease", label: "lease checkpoint" }],
]);
/** These requests hold passwords and tokens, so they are never opened. */
const AUTH = { first: bytesTag(1_000), last: bytesTag(1_299) };

export function nameOfEntry({ type, data }: Pick<WireEntry, "type" | "data">): EntryName {
  try {
    if (type === CHANGE_OF_ONE_MEMBER) {
      return named("members", MEMBER_CHANGES[numberIn(data, MEMBER_CHANGE.type)]);
    }
    if (type !== 0) return { kind: "members" };
    return data.length === 0 ? { kind: "no-op" } : nameOfRequest(data);
  } catch {
    return OTHER;
  }
}

/** The id of the attempt, if the entry is a write of the demo's client. */
export function attemptIn({ type, data }: WireEntry): number | undefined {
  try {
    return type === 0 ? attemptOf(bytesIn(data, REQUEST.txn)) : undefined;
  } catch {
    return undefined;
  }
}

function attemptOf(txn: Buffer): number | undefined {
  return attemptSkippedAs(textIn(bytesIn(bytesIn(txn, TXN.failure), OPERATION.put), PUT.key));
}

/** A request has an id, a header, and one field that says what to do. */
function nameOfRequest(data: Buffer): EntryName {
  const reader = readerOf(data);
  while (reader.pos < reader.len) {
    const tag = reader.tag();
    if (tag === V2_REQUEST.method) return nameOfOldRequest(data);
    if (tag === REQUEST.put) return nameOfPut(readBytes(reader));
    if (tag === REQUEST.delete) return nameOfDelete(readBytes(reader));
    if (tag === REQUEST.txn) return nameOfTxn(readBytes(reader));

    if (tag === REQUEST.setVersion) {
      return named("set-up", `v${textIn(readBytes(reader), SET_VERSION.version)}`);
    }

    if (tag === REQUEST.setAttributes) {
      const attributes = bytesIn(readBytes(reader), SET_ATTRIBUTES.attributes);
      return named("set-up", `${textIn(attributes, ATTRIBUTES.name)} up`);
    }

    skipField(reader, tag);
    if (tag >= AUTH.first && tag <= AUTH.last) return { kind: "auth" };

    const plain = PLAIN_REQUESTS.get(tag);
    if (plain !== undefined) return plain;
  }

  return OTHER;
}

function nameOfPut(put: Buffer): EntryName {
  const keepsValue = numberIn(put, PUT.ignoreValue) !== 0;
  const key = textIn(put, PUT.key);
  // Mask the value by itself: within the label, a password would be masked only up to a space.
  const value = maskField(key, textIn(put, PUT.value));
  return named("write", keepsValue ? `touch ${key}` : `${key} = ${value}`);
}

function nameOfDelete(request: Buffer): EntryName {
  const isRange = bytesIn(request, DELETE.rangeEnd).length > 0;
  return named("write", `delete ${textIn(request, DELETE.key)}${isRange ? "…" : ""}`);
}

/** Names a transaction. The log doesn't say which branch was taken, so the name claims neither. */
function nameOfTxn(txn: Buffer): EntryName {
  if (attemptOf(txn) !== undefined) {
    return nameOfPut(bytesIn(bytesIn(txn, TXN.success), OPERATION.put));
  }
  const success = changesIn(txn, TXN.success);
  if (bytesIn(txn, TXN.compare).length === 0) return named("txn", success && `txn: ${success}`);
  const failure = changesIn(txn, TXN.failure);
  if (success && failure) return named("txn", `txn: either ${success} or ${failure}`);
  const only = success ?? failure;
  return named("txn", only && `txn: maybe ${only}`);
}

/** Names the first change in a transaction's branch, and adds "…" if there are more. */
function changesIn(txn: Buffer, branch: number): string | undefined {
  const reader = readerOf(txn);
  let first: string | undefined;
  while (seekField(reader, branch)) {
    const change = changeBy(readBytes(reader));
    if (first !== undefined && change !== undefined) return `${first}, …`;
    first ??= change;
  }
  return first;
}

function changeBy(operation: Buffer): string | undefined {
  if (operation.length === 0) return undefined;
  const reader = readerOf(operation);
  const tag = reader.tag();
  if (tag === OPERATION.put) return nameOfPut(readBytes(reader)).label;
  if (tag === OPERATION.delete) return nameOfDelete(readBytes(reader)).label;
  return tag === OPERATION.txn ? "another txn" : undefined;
}

/**
 * Names a request in the format of etcd 2, in which members up to 3.5 announce their names and the
 * cluster's version.
 */
function nameOfOldRequest(request: Buffer): EntryName {
  const path = textIn(request, V2_REQUEST.path);
  if (path === "/0/version") return named("set-up", `v${textIn(request, V2_REQUEST.value)}`);
  if (!/^\/0\/members\/\w+\/attributes$/.test(path)) return OTHER;
  const attributes = parseJson(textIn(request, V2_REQUEST.value));
  const name = isObject(attributes) ? attributes["name"] : undefined;
  return named("set-up", typeof name === "string" ? `${name} up` : undefined);
}

function textIn(message: Buffer, tag: number): string {
  return bytesIn(message, tag).toString("utf8", 0, TEXT_BYTES);
}

function named(kind: string, label: string | undefined): EntryName {
  return label === undefined ? { kind } : { kind, label: displayText(label, LABEL_LENGTH) };
}
