/** Logs in archives and compressed files: whole, cut off and damaged. */
import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { packTar } from "modern-tar";
import { describe, expect, it } from "vitest";
import { fileOf, readInputs, sampleFile, zipOf } from "../support/core/index.ts";
import { shortOrLong } from "../support/core/long.ts";
import { TEXT_FORMATS } from "#shell/text-formats.ts";
import { randomFrom } from "#viewer/core/base/index.ts";
import { readLogs } from "#diagnosis/core/logs/files/read-logs.ts";
import { openInputs } from "#workbench/core/inputs/open-inputs.ts";
import { UNPACK_LIMITS, isArchive, unpack } from "#workbench/core/inputs/unpack/unpack.ts";

/** What the sample files hold. They were written by xz, zstd, pzstd and GNU tar. */
const TEXT = Array.from({ length: 400 }, (_, at) => `line ${at + 1} of a log\n`).join("");
const LOG = '{"level":"info","ts":"2026-01-05T10:00:01.2Z","msg":"a became leader at term 2"}\n';
const LONG_NAME = `${"folder/".repeat(40)}a.log`;
const header = { name: LONG_NAME, size: TEXT.length };
const framed = (text: string) =>
  Buffer.concat(
    (text.match(/.{1,3000}/gs) ?? []).flatMap((part, at) => [
      Uint8Array.of(1 + (at % 2), 0, 0, 0, 0, 0, part.length >> 8, part.length & 255),
      Buffer.from(part),
    ]),
  );
const PACKED: readonly (readonly [string, Uint8Array])[] = [
  ["xz in two padded streams", sampleFile("two-streams.xz")],
  ["zstd in skippable and other frames", sampleFile("two-frames.zst")],
  ["gzip", gzipSync(TEXT)],
  ["zip", zipOf({ "logs/": "", "a.log": TEXT })],
  ["zip that streams a stored file", zipOf({ "logs/": "", "a.log": TEXT }, { method: 0 })],
  ["a stored zip in such a zip", zipOf({ b: zipOf({ a: TEXT }, { method: 0 }) }, { method: 0 })],
  ["frames of Docker's API", framed(TEXT)],
  ["tar", await packTar([{ header, body: TEXT }])],
];

async function logsOf(content: Uint8Array) {
  const opened = await openInputs([fileOf("a.log", LOG), fileOf("packed", content)], TEXT_FORMATS);
  if (opened.type !== "logs") throw new Error(opened.type);
  return (await readLogs(opened, 2026)).logs;
}

describe.each(PACKED)("%s", (_how, packed) => {
  it.each([1, 7, 65_536])("is unpacked from pieces of %i bytes", async (length) => {
    const { texts = {}, notes } = await readInputs(fileOf("packed", packed, length));
    expect([Object.values(texts), notes]).toEqual([[TEXT], []]);
  });

  it("is named wherever it is cut off, and lines count as missing", async () => {
    const end = Math.min(TEXT.length, packed.length - 100);
    await fc.assert(
      fc.property(fc.integer({ min: Math.floor(0.7 * end), max: end }), async (length) => {
        const { skipped, missing } = await logsOf(packed.subarray(0, length));
        expect([skipped?.join(), missing !== undefined]).toEqual([
          expect.stringMatching(/^packed.*(?:cut off|damaged)/),
          true,
        ]);
      }),
      { numRuns: 10, seed: 1 },
    );
  });
});

// The last two have no checksum of their text.
it.each(PACKED.slice(0, -2))("a changed byte in %s is noticed", async (_how, packed) => {
  const changed = packed.map((byte, at) => (at === packed.length >> 1 ? byte ^ 0x55 : byte));
  expect((await logsOf(changed)).skipped?.join()).toMatch(/damaged|cut off/);
});

/** `npm run verify -- fuzz` sets it. */
const RUNS = Number(process.env["RAFTGLASS_FUZZED_LOGS"] ?? shortOrLong(40, 5_000));

/** Changes, inserts or removes bytes, often in the headers at both ends. */
function damaged(bytes: Uint8Array, below: (count: number) => number): Uint8Array {
  const at = [below(bytes.length), below(40), bytes.length - 1 - below(70)][below(3)]!;
  const length = 1 + below(2) * below(20);
  const other = Uint8Array.from({ length }, () => [0, 255, below(256), below(256)][below(4)]!);

  const [added, removed] = [
    [length, length],
    [length, 0],
    [0, length],
  ][below(3)]!;

  return Buffer.concat([
    bytes.subarray(0, at),
    other.subarray(0, added),
    bytes.subarray(at + removed!),
  ]);
}

it.each(PACKED)(
  "%s, damaged by chance, gives its text or a note",
  { timeout: 60_000 + 100 * RUNS },
  async (how, packed) => {
    await fc.assert(
      fc.property(fc.noShrink(fc.noBias(fc.nat())), async (seed) => {
        const chance = randomFrom(seed);
        const below = (count: number): number => Math.floor(chance() * count);
        let bytes = packed;
        for (let left = below(3); left >= 0; left -= 1) bytes = damaged(bytes, below);

        const {
          type,
          texts = {},
          notes,
        } = await readInputs(fileOf("packed", bytes, 50 + below(5_000)));
        if (type === "refused" || notes.length > 0) return;

        const text = Object.values(texts).join("");
        // Without a checksum, only the lines that the damage has touched may differ.
        const isChecked = !/Docker|tar/.test(how) && isArchive(bytes);
        const lost = TEXT.split("\n").filter((line) => !text.includes(line));
        if (isChecked) {
          expect(text).toBe(TEXT);
        } else {
          expect(lost.length).toBeLessThanOrEqual(9);
        }
      }),
      { numRuns: RUNS },
    );
  },
);

describe("a tar of several files", () => {
  const text = LOG.repeat(100);
  const tarOf = (...names: string[]) =>
    packTar(names.map((name) => ({ header: { name, size: text.length }, body: text })));

  it("that stops early keeps all that came before, and says so", async () => {
    const whole = Buffer.from(await tarOf("a", "b", "c", "d"));
    const kept = LOG.repeat(60);
    const cut = whole.subarray(0, whole.lastIndexOf(text) + kept.length);
    const texts: Record<string, string> = {};
    const readAll = async (): Promise<void> => {
      for await (const { name, content } of unpack(fileOf("t", cut, 65_536), () => {})) {
        for await (const piece of content.pieces()) {
          texts[name] = (texts[name] ?? "") + Buffer.from(piece).toString();
        }
      }
    };

    await expect(readAll()).rejects.toThrow("It is cut off.");
    expect(texts).toEqual({ "t/a": text, "t/b": text, "t/c": text, "t/d": kept });
    expect((await logsOf(cut)).skipped?.join()).toMatch(/packed\/d.*cut off/);
  });

  it("that has another appended gives the files of both", async () => {
    const both = Buffer.concat([await tarOf("a", "b"), await tarOf("c")]);
    const { texts, notes } = await readInputs(fileOf("t", both, 65_536));
    expect([texts, notes]).toEqual([{ "t/a": text, "t/b": text, "t/c": text }, []]);
  });

  it("gives the files behind a sparse one, as tar -S packs /var/log/lastlog", async () => {
    const { texts } = await readInputs(fileOf("t", sampleFile("sparse.tar.gz")));
    expect(texts).toEqual({ "t/a.log": TEXT, "t/b.log": TEXT });
  });
});

it("a support archive is read with the xz in it, and other files are counted", async () => {
  const { texts = {}, notes } = await readInputs(fileOf("s", sampleFile("support.tar.xz")));
  expect(texts).toEqual({
    "s/sos/b.log.zst": TEXT,
    "s/sos/c.log": TEXT,
    [`s/sos/var/${"long".repeat(30)}/a.log.xz`]: TEXT,
  });

  expect(notes).toEqual([
    expect.stringMatching(/^s\/sos\/old.log.bz2 was skipped. This is compressed with bzip2/),
    "2 archived files were skipped as binary, empty or links, such as s/sos/data.",
  ]);
});

it.each([
  ["a picture", zipOf({ "a.png": Buffer.from("\x89PNG\0", "latin1") }), false],
  ["bzip2", zipOf({ "b.log": LOG, "a.bz2": "BZh91AY&SY" }), true],
  ["an unknown method", zipOf({ "b.log": LOG }, { method: 9 }), true],
])("with %s in an archive, lines are missing: %s", async (_what, content, isMissing) => {
  const { skipped = [], missing } = await logsOf(content);
  expect([skipped.length, missing !== undefined]).toEqual([1, isMissing]);
});

it("a log is read after the hole that copytruncate leaves", async () => {
  const { texts } = await readInputs(fileOf("a", "\0".repeat(70_000) + TEXT));
  expect(texts).toEqual({ a: TEXT });
});

describe("beyond the bytes that may grow freely", () => {
  const lengthOf = async (packed: Uint8Array): Promise<number> => {
    let length = 0;
    const limits = { ...UNPACK_LIMITS, freeBytes: 100_000 };
    for await (const { content } of unpack(fileOf("a", packed), () => {}, limits)) {
      for await (const piece of content.pieces()) length += piece.length;
    }
    return length;
  };

  const repeating = Buffer.alloc(4_000_000, "no leader\n");

  it("a line that repeats is read", async () => {
    expect(await lengthOf(gzipSync(repeating))).toBe(repeating.length);
  });

  it.each([
    ["zeros", gzipSync(Buffer.alloc(4_000_000))],
    ["what is packed twice", zipOf({ a: gzipSync(repeating) })],
  ])("%s are refused", async (_what, packed) => {
    await expect(lengthOf(packed)).rejects.toThrow("600 times its size");
  });
});

it.each([
  ["zip", (body: Uint8Array) => Promise.resolve(zipOf({ a: body }))],
  [
    "tar.gz",
    async (body: Uint8Array) =>
      gzipSync(await packTar([{ header: { name: "a", size: body.length }, body }])),
  ],
])("eight nested archives of %s are opened, and a ninth is refused", async (_, pack) => {
  let packed: Uint8Array = gzipSync(TEXT);
  for (let depth = 0; depth < 8; depth += 1) packed = await pack(packed);
  const { texts = {} } = await readInputs(fileOf("packed", packed));
  expect(Object.values(texts)).toEqual([TEXT]);
  await expect(unpack(fileOf("packed", await pack(packed)), () => {}).next()).rejects.toThrow(
    /limit of (?:8 nested archives|9 layers)/,
  );
});
