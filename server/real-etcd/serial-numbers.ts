/**
 * Gives writes the serial numbers that etcd lacks. Each write of the demo's client is a transaction
 * that also stores a receipt: a key with its serial number. If that receipt exists already, the
 * transaction only records that it was skipped.
 */
import type { RequestOutcome } from "../../src/core/stream/protocol/index.ts";
import type { GuardedWrite, StoredPair } from "./member-client.ts";

export interface WriteAttempt {
  readonly id: number;
  /** The id of the write's first attempt. */
  readonly first: number;
  readonly serial: number;
  readonly key: string;
  readonly value: string;
}

const SKIPPED = /^raftglass\/\d+\/skipped-(\d{1,15})$/;

/** The receipts of all attempts at one write have this prefix, so one range reads them together. */
export function receiptsPrefix({ first }: WriteAttempt): string {
  return `raftglass/${first}/`;
}

export function transactionOf(attempt: WriteAttempt): GuardedWrite {
  const { id, serial, key, value } = attempt;
  const prefix = receiptsPrefix(attempt);
  const guard = `${prefix}serial-${serial}`;
  return {
    guard,
    ifAbsent: [
      { key, value },
      { key: guard, value: `${id}` },
    ],
    ifPresent: [{ key: `${prefix}skipped-${id}`, value: `${id}` }],
    prefix,
  };
}

/** Reads the attempt's id from a key like `raftglass/3/skipped-5`; undefined for other keys. */
export function attemptSkippedAs(key: string): number | undefined {
  const id = SKIPPED.exec(key)?.[1];
  return id === undefined ? undefined : Number(id);
}

/** What the receipts say became of an attempt. Undefined if it has left no receipt yet. */
export function outcomeIn(
  receipts: readonly StoredPair[],
  { id }: WriteAttempt,
): RequestOutcome | undefined {
  const own = receipts.find(({ value }) => value === `${id}`);
  if (own === undefined) return undefined;
  if (SKIPPED.test(own.key)) return "skipped";
  return receipts.some(({ revision }) => revision < own.revision) ? "repeated" : "committed";
}
