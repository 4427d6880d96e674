/** Reads etcd's write-ahead log: its records, and for whom the member has voted. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

export interface HardState {
  readonly term: number;
  /** In hex, as in the logs. */
  readonly vote: string;
}

/** The types of the records that hold an entry, and a HardState. */
export const RECORD = { entry: 2n, state: 3n };
const HEAD = 8;

/** `folder`: the member's data directory. */
export function readVotes(folder: string): readonly HardState[] {
  const wal = join(folder, "member", "wal");
  const files = readdirSync(wal).filter((name) => name.endsWith(".wal"));
  return files.toSorted().flatMap((name) => [...statesIn(readFileSync(join(wal, name)))]);
}

function* statesIn(bytes: Buffer): Generator<HardState> {
  for (const { type, data } of recordsIn(bytes)) {
    if (type !== RECORD.state) continue;
    const state = fieldsOf(data);
    const term = state.get(1);
    const vote = state.get(2);
    if (typeof term === "bigint" && typeof vote === "bigint" && vote !== 0n) {
      yield { term: Number(term), vote: vote.toString(16) };
    }
  }
}

interface WalRecord {
  readonly type: bigint | Buffer | undefined;
  readonly checksum: number;
  readonly data: Buffer;
  /** The bytes that it takes in the file. */
  readonly size: number;
}

/** Each record has its length before it, whose highest byte tells of padding. */
export function* recordsIn(bytes: Buffer): Generator<WalRecord> {
  let at = 0;
  while (at + HEAD <= bytes.length) {
    const head = bytes.readBigUInt64LE(at);
    if (head === 0n) return;

    const length = Number(head & 0xff_ffff_ffff_ffffn);
    const padding = head >> 63n === 1n ? Number((head >> 56n) & 7n) : 0;
    const record = fieldsOf(bytes.subarray(at + HEAD, at + HEAD + length));
    const content = record.get(3);
    const data = Buffer.isBuffer(content) ? content : Buffer.alloc(0);
    const size = HEAD + length + padding;
    yield { type: record.get(1), checksum: Number(record.get(2)), data, size };
    at += size;
  }
}

/** The numbers and byte strings of a protobuf message, by the numbers of their fields. */
export function fieldsOf(bytes: Buffer): ReadonlyMap<number, bigint | Buffer> {
  const fields = new Map<number, bigint | Buffer>();
  let at = 0;

  const varint = (): bigint => {
    let value = 0n;
    for (let shift = 0n; ; shift += 7n) {
      const byte = bytes[at] ?? 0;
      at += 1;
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  };
  while (at < bytes.length) {
    const key = Number(varint());
    const value = varint();
    if ((key & 7) === 0) {
      fields.set(key >> 3, value);
    } else {
      fields.set(key >> 3, bytes.subarray(at, at + Number(value)));
      at += Number(value);
    }
  }

  return fields;
}
