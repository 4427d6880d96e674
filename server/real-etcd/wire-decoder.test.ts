import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import protobuf from "protobufjs/minimal.js";
import { expect, it } from "vitest";
import { nameOfEntry } from "./entry-names.ts";
import { KnownEntries } from "./known-entries.ts";
import { LinkEvents } from "./link-events.ts";
import { MESSAGE, WireDecoder, type WireFormat } from "./wire-decoder.ts";

const VERSIONS = ["3.4.23", "3.5.16"];

function streamsOf(version: string) {
  const text = readFileSync(`tests/fixtures/etcd-wire/${version}.json`, "utf8");
  const streams = JSON.parse(text) as { path: WireFormat; base64: string }[];
  return streams.map(({ path, base64 }) => ({ path, bytes: Buffer.from(base64, "base64") }));
}

function decoded(format: WireFormat, bytes: Buffer, cuts: readonly number[] = []) {
  const decoder = new WireDecoder(format);
  const ends = [...cuts.map((cut) => cut % (bytes.length + 1)), bytes.length];
  const messages = ends
    .toSorted((a, b) => a - b)
    .flatMap((end, n, all) => decoder.push(bytes.subarray(all[n - 1] ?? 0, end)));
  return { messages, isBroken: decoder.isBroken };
}

it.each(VERSIONS)("names the entries of etcd %s, without the password", (version) => {
  const results = streamsOf(version).map(({ path, bytes }) => decoded(path, bytes));
  expect(results.filter(({ isBroken }) => isBroken)).toEqual([]);

  const names = results
    .flatMap(({ messages }) => messages.filter(({ type }) => type === MESSAGE.append))
    .flatMap(({ entries }) => entries.map(nameOfEntry))
    .map(({ kind, label }) => label ?? kind);

  const put = `größe = ${"v".repeat(52)}…`;
  const own = ["no-op", "etcd-1 up", "add learner"];
  const users = ["x = 1", put, "delete x", "txn: y = 2", "lease granted", "lease revoked", "auth"];
  expect(names).toEqual(expect.arrayContaining([...own, ...users]));
  expect(names.join()).not.toMatch(/sesame|other/);
});

it("decodes the same wherever the chunks end, also if a byte is damaged", async () => {
  const streams = fc.constantFrom(...VERSIONS.flatMap(streamsOf));
  const damages = fc.option(fc.tuple(fc.nat(), fc.nat(255)), { freq: 2 });

  await fc.assert(
    fc.property(
      streams,
      fc.array(fc.nat(), { maxLength: 200 }),
      damages,
      (stream, cuts, damage) => {
        const bytes = Buffer.from(stream.bytes);
        if (damage !== null) bytes[damage[0] % bytes.length] = damage[1];
        const text = (ends: readonly number[]) => JSON.stringify(decoded(stream.path, bytes, ends));
        expect(text(cuts)).toBe(text([]));
      },
    ),
    { numRuns: 60 },
  );
});

it.each([0, 1])("reads a vote whose field `reject` is %i", (reject) => {
  const bytes = Buffer.from([1 * 8, MESSAGE.voteReply, 4 * 8, 7, 10 * 8, reject]);
  const events = new LinkEvents("1-2", () => 0);
  expect(decoded(bytes.length, bytes).messages.map((each) => events.onReply(each))).toEqual([
    { details: "request-vote-reply", payload: { term: 7, granted: reject === 0 } },
  ]);
});

function snapshotAt(index: string): Buffer {
  const writer = protobuf.Writer.create();
  writer.uint32(1 * 8).uint32(MESSAGE.snapshot);
  // The receiver's id has all 64 bits set.
  writer.uint32(2 * 8).uint64("18446744073709551615");
  writer.uint32(9 * 8 + 2).fork();
  writer.uint32(2 * 8 + 2).fork();
  writer.uint32(2 * 8).uint64(index);
  writer.uint32(3 * 8).uint64(7);
  return Buffer.from(writer.ldelim().ldelim().finish());
}

it.each([2 ** 31, 2 ** 32, Number.MAX_SAFE_INTEGER])("reads the index %d exactly", (index) => {
  const bytes = snapshotAt(`${index}`);
  expect(decoded(bytes.length, bytes).messages).toMatchObject([{ index, logTerm: 7 }]);
});

it.each(["9007199254740993", "18446744073709551615"])("refuses to round the index %s", (index) => {
  const bytes = snapshotAt(index);
  expect(decoded(bytes.length, bytes)).toEqual({ messages: [], isBroken: true });
});

it("gives up at a length that no message has", () => {
  expect(decoded("message", Buffer.alloc(8, 0xff))).toEqual({ messages: [], isBroken: true });
});

it("keeps a log's tail until an entry conflicts with it", () => {
  const entries = new KnownEntries(3);
  entries.addStart(2, { index: 3, term: 1 });
  entries.addStart(3, { index: 6, term: 2 });
  const uncommitted = { index: 8, term: 2 };
  expect(entries.endWith(uncommitted, { index: 6, term: 2 })).toEqual(uncommitted);
  expect(entries.endWith(uncommitted, { index: 7, term: 3 })).toEqual({ index: 7, term: 3 });
  expect(entries.termsUpTo({ index: 7, term: 3 })).toBe("1:1 4:2 7:3");
});
