import * as fc from "fast-check";
import { expect, it } from "vitest";
import { fileOf, readInputs } from "#tests/support/core/index.ts";
import { PieceDecoder, decodeText } from "./encoding.ts";

const LINE = '{"level":"info","ts":"2026-01-05T10:00:01.2Z","msg":"zoë became leader at term 2"}\n';
const LOG = LINE.repeat(8);
const wide = (text: string): Buffer => Buffer.from(text, "utf16le");
const utf32 = (text: string): Buffer =>
  Buffer.from(Uint32Array.from(text, (sign) => sign.charCodeAt(0)).buffer);

it.each([
  ["UTF-8", (text: string) => Buffer.from(text)],
  ["UTF-8 with a mark", (text: string) => Buffer.from(`\ufeff${text}`)],
  ["UTF-16 with a mark", (text: string) => wide(`\ufeff${text}`)],
  ["the other UTF-16", (text: string) => wide(`\ufeff${text}`).swap16()],
])("any text in %s is decoded, whole or in pieces", async (_, encode) => {
  const check = (text: string, step: number): void => {
    const bytes = encode(text);
    const decoder = new PieceDecoder();
    let joined = "";
    for (let at = 0; at < bytes.length; at += step) {
      joined += decoder.add(bytes.subarray(at, at + step));
    }
    expect([joined + decoder.end(), decodeText(bytes)]).toEqual([text, { ok: true, value: text }]);
  };
  await fc.assert(
    fc.property(fc.string({ unit: "grapheme" }), fc.integer({ min: 1, max: 5 }), check),
    {
      seed: 1,
    },
  );
});

it.each([
  ["Excel's CSV", "\x8aimon;Zo\xeb;O\x92Neil;C\x9cur", "Šimon;Zoë;O’Neil;Cœur"],
  ["UTF-8 with a stray byte", "Zo\xc3\xab \xff", "Zoë \ufffd"],
])("%s keeps its accents", (_, bytes, text) => {
  expect(decodeText(Buffer.from(bytes, "latin1"))).toEqual({ ok: true, value: text });
});

it.each([
  ["UTF-16 without a byte order mark", wide(LOG)],
  ["UTF-16 without a byte order mark", wide(LOG).swap16()],
  ["UTF-32", utf32(`\ufeff${LOG}`)],
  ["UTF-32", utf32(`\ufeff${LOG}`).swap32()],
])("%s is refused by name", async (name, bytes) => {
  const sentence = `It is in ${name}. Save it as UTF-8.`;
  expect(decodeText(bytes)).toEqual({ ok: false, error: sentence });
  expect(await readInputs(fileOf("a", bytes))).toMatchObject({ type: "refused", text: sentence });
});

it.each([1, 2, 40, 255, 300, 511, 600])("a log is read after %i zeros", async (count) => {
  const { texts } = await readInputs(fileOf("a", "\0".repeat(count) + LOG));
  expect(texts).toEqual({ a: LOG });
});

it.each([
  ["a run of zeros", Buffer.alloc(200)],
  ["a longer one", Buffer.alloc(4_096)],
  ["Latin-1", Buffer.from("caf\xe9\n", "latin1")],
  [
    "a burst of other bytes",
    Buffer.from("\x01\x02\x03\xff\xc0\x04\x05\x06\x0e\x0f\x10\x11\x12\x13\n", "latin1"),
  ],
])("a log with %s after its first line is read", async (_, stray) => {
  const bytes = Buffer.concat([Buffer.from(LINE), stray, Buffer.from(LOG)]);
  const { texts } = await readInputs(fileOf("a", bytes));
  expect(texts).toEqual({ a: bytes.toString() });
});
