import { deflateRawSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it, test } from "vitest";
import { deflateText } from "./link-encoding.ts";
import { toBase64Url, inflateLink } from "./recording-in-link.ts";

const linked = async (text: string): Promise<string> => toBase64Url(await deflateText(text));

describe("a text in a link", () => {
  it("comes out as it went in, and needs no escape in an address", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "grapheme" }), async (text) => {
        const compressed = await linked(text);
        expect(new URL(`http://h/#recording=${compressed}`).hash).toBe(`#recording=${compressed}`);
        expect(await inflateLink(compressed)).toEqual({ ok: true, value: text });
      }),
      { numRuns: 50 },
    );
  });

  it("that is cut anywhere is reported as cut, not shown in part", async () => {
    const compressed = await linked(Array.from({ length: 90 }, (_, n) => `[${n},{}]`).join("\n"));
    for (const length of [1, 2, compressed.length / 2, compressed.length - 2]) {
      const read = await inflateLink(compressed.slice(0, length));
      expect(!read.ok && read.error).toMatch(/^is not whole/);
    }
  });
});

test.each(["", "*", "a b", "%41", "ä", "AAAA", "_____"])(
  "refuses what was never compressed: %j",
  async (text) => {
    const read = await inflateLink(text);
    expect(!read.ok && read.error).toMatch(/^is not whole/);
  },
);

test("a few bytes that stand for gigabytes are not decompressed", { tags: "long" }, async () => {
  const bomb = deflateRawSync(Buffer.alloc(30_000_000));
  expect(bomb.length).toBeLessThan(40_000);
  const read = await inflateLink(toBase64Url(bomb));
  expect(read).toEqual({ ok: false, error: "is larger than the limit of 8 MB." });
});

test("a link that is too long is not even looked at", async () => {
  expect(await inflateLink("A".repeat(64_001))).toEqual({
    ok: false,
    error: "is too long for a link.",
  });
});
