/** Follows the write-ahead log of an etcd member while it grows. It shares no code with the demo. */
import { closeSync, openSync, readSync } from "node:fs";
import { join } from "node:path";
import { RECORD, fieldsOf, recordsIn } from "../../clusters/history/support/etcd-disk.ts";
import type { DiskRecord, StoredEntry, StoredState } from "./saved-run.ts";

/** It has room for 64 MB, which no run fills. */
const FIRST_FILE = "member/wal/0000000000000000-0000000000000000.wal";
const READ_BYTES = 65_536;
const CASTAGNOLI = 0x82_f6_3b_78;

export class DiskFollower {
  readonly #member: string;
  readonly #file: string;
  readonly #buffer = Buffer.alloc(READ_BYTES);
  #offset = 0;
  #checksum = 0;

  constructor(member: string, dataFolder: string) {
    this.#member = member;
    this.#file = join(dataFolder, FIRST_FILE);
  }

  /** What was written since the last call. A record that is half written waits for the next one. */
  readNew(): readonly DiskRecord[] {
    const file = openSync(this.#file, "r");
    const length = readSync(file, this.#buffer, 0, READ_BYTES, this.#offset);
    closeSync(file);
    const seen = { member: this.#member, t: Date.now() };
    const found: DiskRecord[] = [];
    for (const { type, checksum, data, size } of recordsIn(this.#buffer.subarray(0, length))) {
      if (type === undefined || checksum !== continuedChecksum(this.#checksum, data)) break;
      this.#checksum = checksum;
      this.#offset += size;
      if (type === RECORD.entry) found.push({ ...seen, ...entryIn(data) });
      if (type === RECORD.state) found.push({ ...seen, ...stateIn(data) });
    }

    return found;
  }
}

/** CRC-32C, which runs on from one record to the next. */
function continuedChecksum(before: number, data: Buffer): number {
  let sum = ~before;
  for (const byte of data) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (sum & 1 ? CASTAGNOLI : 0);
  }
  return ~sum >>> 0;
}

function stateIn(data: Buffer): Omit<StoredState, "member" | "t"> {
  const state = fieldsOf(data);
  const vote = state.get(2);
  return {
    term: Number(state.get(1)),
    vote: typeof vote === "bigint" ? vote.toString(16) : "0",
    commit: Number(state.get(3)),
  };
}

/** A run has only puts, besides what the members write by themselves. */
function entryIn(data: Buffer): Omit<StoredEntry, "member" | "t"> {
  const entry = fieldsOf(data);
  const place = { term: Number(entry.get(2)), index: Number(entry.get(3)) };
  const content = entry.get(4);
  if (entry.get(1) !== 0n) return { ...place, kind: "members" };
  if (!Buffer.isBuffer(content) || content.length === 0) return { ...place, kind: "no-op" };

  const request = fieldsOf(content);
  const put = request.get(4);

  // A request in the form of etcd 2 has its method in field 2, and another meaning for field 4.
  if (request.has(2) || !Buffer.isBuffer(put)) return { ...place, kind: "set-up" };
  const fields = fieldsOf(put);
  return { ...place, kind: "write", label: `${String(fields.get(1))} = ${String(fields.get(2))}` };
}
