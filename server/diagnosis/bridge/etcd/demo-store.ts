/** The requests and answers of etcd's key-value API that the demo uses. Bytes are in Base64. */
import * as v from "valibot";
import { displayText, maskField } from "#viewer/core/base/index.ts";
import type {
  GuardedWrite,
  KeyRange,
  Pair,
  StoredRange,
} from "../../../real-etcd/member-client.ts";
import {
  ANY_LIST,
  TEXT,
  WHOLE_NUMBER,
  objectWith,
  validItems,
  validate,
} from "#viewer/core/base/schemas.ts";

const PAIRS_LIMIT = 1_000;
const VALUE_LENGTH = 60;
/** How much of a value is decoded: enough to show it, and to find the end of a secret to mask. */
const BASE64_LENGTH = 1_024;

const REVISION = v.pipe(v.string(), v.transform(Number), WHOLE_NUMBER);
const BYTES = v.pipe(
  TEXT,
  v.transform((text) => Buffer.from(text.slice(0, BASE64_LENGTH), "base64").toString()),
);
const RANGE = objectWith({
  header: objectWith({ revision: REVISION }),
  kvs: validItems(objectWith({ key: BYTES, value: BYTES, mod_revision: REVISION }), PAIRS_LIMIT),
});
const TRANSACTION = objectWith({ responses: ANY_LIST });
const RANGE_RESPONSE = objectWith({ response_range: v.unknown() });

function putRequest({ key, value }: Pair): object {
  return { key: base64(key), value: base64(value) };
}

/** A request to read keys. If `serializable`, the member answers from its own store alone. */
export function rangeRequest({ key, isPrefix }: KeyRange, serializable: boolean): object {
  const end = isPrefix && { range_end: base64(`${key}\u{10FFFF}`), limit: PAIRS_LIMIT };
  return { key: base64(key), ...end, serializable };
}

export function transactionRequest({ guard, ifAbsent, ifPresent, prefix }: GuardedWrite): object {
  const branch = (pairs: readonly Pair[]): readonly object[] => [
    ...pairs.map((pair) => ({ request_put: putRequest(pair) })),
    { request_range: rangeRequest({ key: prefix, isPrefix: true }, false) },
  ];
  return {
    // By default, a comparison tests whether the key's version equals this.
    compare: [{ key: base64(guard), version: "0" }],
    success: branch(ifAbsent),
    failure: branch(ifPresent),
  };
}

export function readRange(json: unknown): StoredRange | undefined {
  const range = validate(RANGE, json);
  if (range === undefined) return undefined;
  const pairs = range.kvs.map(({ key, value, mod_revision: revision }) => ({
    key,
    value: displayText(maskField(key, value), VALUE_LENGTH),
    revision,
  }));
  return { revision: range.header.revision, pairs };
}

/** Reads the range with which either branch of `transactionRequest` ends. */
export function readTransaction(json: unknown): StoredRange | undefined {
  const last = validate(TRANSACTION, json)?.responses.at(-1);
  return readRange(validate(RANGE_RESPONSE, last)?.response_range);
}

function base64(text: string): string {
  return Buffer.from(text).toString("base64");
}
