/** A recording's entries, read in parts, and read again once the recording is open. */
import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { fileOf } from "#tests/support/core/index.ts";
import { openPlainRecording } from "#workbench/core/inputs/index.ts";
import { allEntries } from "#tests/support/app/all-entries.ts";
import { instant } from "#viewer/core/base/index.ts";
import {
  createLineWriter,
  headerLine,
  readRecording,
} from "#workbench/core/stream/recording/index.ts";
import { EntryReader } from "#workbench/app/files/reading/entry-reader.ts";
import { readFiles } from "./read-files.ts";
import type { StoredRecording } from "#workbench/app/files/reading/stored-recordings.ts";

/** A reader of the bytes in parts of that length. With an `error`, they end with it. */
function readerOf(bytes: Uint8Array, length: number, error?: Error): EntryReader {
  async function* pieces(): AsyncGenerator<Uint8Array> {
    yield* fileOf("a", bytes, length).bytes;
    if (error !== undefined) throw error;
  }
  return new EntryReader(openPlainRecording(pieces()));
}

async function storedOf(data: Blob): Promise<StoredRecording> {
  const task = { addBytes: () => undefined, signal: new AbortController().signal };
  const read = await readFiles([{ name: "a", data }], task);
  if (read?.type !== "recording") throw new Error("this is a recording");
  await allEntries(read.entries);
  return read.stored;
}

const encoder = new TextEncoder();
const LINES = fc.array(
  fc.oneof(
    {
      weight: 6,
      arbitrary: fc.record({ after: fc.nat(90), text: fc.string({ unit: "grapheme" }) }),
    },
    { weight: 1, arbitrary: fc.constantFrom("", "no line", "[1", "[0.5,{}]", '[3,"z",1]') },
  ),
  { minLength: 1, maxLength: 30 },
);

function written(lines: readonly (string | { after: number; text: string })[]): string {
  const write = createLineWriter();
  let at = 0;
  const texts = lines.map((line) => {
    if (typeof line === "string") return `${line}\n`;
    at += line.after;
    return write(instant(at), "f", line.text);
  });
  return headerLine({ title: "été" }) + texts.join("");
}

describe("the entries of a recording", () => {
  it("in parts of any length are those of the whole text, cut off anywhere", async () => {
    await fc.assert(
      fc.property(LINES, fc.integer({ min: 1, max: 200 }), fc.nat(), async (lines, length, cut) => {
        const text = written(lines);
        const cutText = text.slice(0, text.length - (cut % 20));
        const bytes = encoder.encode(cutText);
        const entries = readerOf(bytes, length);
        expect(await allEntries(entries)).toEqual([
          ...readRecording(Buffer.from(cutText).toString()),
        ]);
      }),
      { numRuns: 200 },
    );
  });

  it("are those before the bytes broke off, which is reported", async () => {
    const bytes = encoder.encode('[0,{}]\n[1,{"a');
    const entries = readerOf(bytes, 4, new Error("lost"));
    const read = await allEntries(entries);
    expect(read.filter(({ type }) => type === "frame")).toHaveLength(1);
    expect(entries.skippedText).toBe("It is cut off before its end; it plays up to there.");
  });

  it("end where the viewer stops, without a word", async () => {
    const bytes = encoder.encode(written([{ after: 1, text: "a" }]) + '[1,"f","b"]\n'.repeat(50));
    const entries = readerOf(bytes, 10);
    expect(await entries.begin()).toEqual({ ok: true, value: undefined });
    entries.stop();
    expect((await allEntries(entries)).filter(({ type }) => type === "frame").length).toBeLessThan(
      3,
    );
    expect([entries.isOver, entries.skippedText]).toEqual([true, ""]);
  });

  it.each([
    [new Uint8Array(), undefined, /^can't be played\. The recording is empty/],
    [encoder.encode("once upon\na time\n"), undefined, /^can't be played\. No line is a frame/],
    [new Uint8Array(), new Error("no"), /^can't be read\.$/],
  ])("begin with a sentence where there is none: %#", async (bytes, error, sentence) => {
    const begun = await readerOf(bytes, 5, error).begin();
    expect(begun.ok ? "" : begun.error).toMatch(sentence);
  });
});

describe("a recording that is open", () => {
  const LENGTH = 40_000;
  const text = written(
    Array.from({ length: LENGTH }, (_, n) => ({ after: 10, text: `é ${n} ${"x".repeat(100)}` })),
  );

  it.each([
    ["plain", encoder.encode(text)],
    ["gzipped", new Uint8Array(gzipSync(text))],
  ])(
    "gives back every text as it came, for any time range, %s",
    { tags: "long" },
    async (_how, bytes) => {
      const stored = await storedOf(new Blob([bytes]));
      expect(await stored.text()).toBe(text);

      for (const first of [1, 20_000, LENGTH - 3]) {
        const from = instant((first - 1) * 10);
        const between = await stored.between(from, instant((first + 2) * 10));
        expect(between.map(({ at, text: frameText }) => [at, frameText.slice(0, 8)])).toEqual(
          [first, first + 1, first + 2]
            .filter((n) => n < LENGTH)
            .map((n) => [n * 10, `é ${n} `.padEnd(8, "x")]),
        );
      }
    },
  );

  it("reads of a large plain one no more than it must", { tags: "long" }, async () => {
    let read = 0;
    const blob = new Blob([text]);
    const slice = blob.slice.bind(blob);

    blob.slice = (from, to) => {
      read += (to ?? blob.size) - (from ?? 0);
      return slice(from, to);
    };

    const stored = await storedOf(blob);
    read = 0;
    await stored.between(instant(395_000), instant(395_100));
    expect(read).toBeLessThan(blob.size / 2);
  });
});

it.each([
  ["1764060000000", 1_764_060_000_000, false],
  [null, undefined, false],
  ["yesterday", undefined, true],
  [1e30, undefined, true],
])("reads the start %j as %s, with a notice: %s", async (start, expected, hasNotice) => {
  const header = JSON.stringify({ format: "raftglass-recording", version: 1, start });
  const text = `${header}\n[0,"f","{}"]\n`;
  for (const reader of [new EntryReader(text), readerOf(Buffer.from(text), 7)]) {
    await reader.begin();
    expect(reader.next()).toEqual({ type: "header", header: { start: expected } });
    expect(reader.skippedText.includes('"start" is ignored')).toBe(hasNotice);
  }
});
