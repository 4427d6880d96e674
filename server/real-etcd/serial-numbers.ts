/**
 * Gives writes the serial numbers that etcd lacks. Each write of the demo's client is a transaction
 * that also stores a receipt: a key with its serial number. If that receipt exists already, the
 * transaction only records that it was skipped.
 */
import type { ClientRequest } from "#viewer/core/protocol/index.ts";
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

export function receiptOf(
  receipts: readonly StoredPair[],
  { id }: WriteAttempt,
): StoredPair | undefined {
  return receipts.find(({ value }) => value === `${id}`);
}

export type Verdict = Pick<ClientRequest, "outcome" | "forgotten">;

/**
 * All receipts of one write that the client has seen. It remembers them, because anyone may delete
 * them from the store, and the members then take a retry for a new write.
 */
export class SeenReceipts {
  readonly #byRevision = new Map<number, StoredPair>();

  add(receipts: readonly StoredPair[]): void {
    for (const receipt of receipts) this.#byRevision.set(receipt.revision, receipt);
  }

  /** What became of an attempt. Undefined if it has left no receipt yet. */
  verdictOn(attempt: WriteAttempt): Verdict | undefined {
    const receipts = [...this.#byRevision.values()];
    const own = receiptOf(receipts, attempt);
    if (own === undefined) return undefined;
    if (SKIPPED.test(own.key)) return { outcome: "skipped" };
    const earlier = receipts.filter(({ revision }) => revision < own.revision);
    if (earlier.some(({ key }) => key === own.key)) return { outcome: "repeated", forgotten: true };
    return { outcome: earlier.length > 0 ? "repeated" : "committed" };
  }
}
