import * as fc from "fast-check";
import { expect, it } from "vitest";
import { factRecord, plainFact } from "../records/fact-record.ts";
import { LogReader } from "../log-reader.ts";
import { WordSearch } from "./word-search.ts";

const encoded = (text: string) => new TextEncoder().encode(text);
const textOf = (letters: string, maxLength: number) =>
  fc.string({ unit: fc.constantFrom(...letters.split("")), maxLength });

it("marks the lines that a regular expression finds", { tags: "long" }, async () => {
  const word = textOf("ab#é", 4).map((rest) => `a${rest}`);
  const lines = fc.array(textOf("aab 7.é", 12), { maxLength: 8 });

  await fc.assert(
    fc.property(fc.array(word, { maxLength: 5 }), lines, (words, texts) => {
      const search = new WordSearch(words.map((each, at) => [1 << at, [each]]));
      const bytes = encoded(texts.map((text) => `${text}\n`).join(""));
      const { marked, count } = search.linesIn(bytes);

      const expected = texts.flatMap((text, index) => {
        const has = (each: string) => new RegExp(each.replaceAll(/#+/g, "[\\d.]+")).test(text);
        const marks = words.reduce((all, each, at) => all | (has(each) ? 1 << at : 0), 0);
        return marks === 0 ? [] : [{ index, marks, text }];
      });

      const text = (from: number, to: number) => new TextDecoder().decode(bytes.subarray(from, to));
      expect(count).toBe(texts.length);
      expect(marked.map(({ from, to, ...rest }) => ({ ...rest, text: text(from, to) }))).toEqual(
        expected,
      );
    }),
    { numRuns: 500 },
  );
});

it("finds a word wherever it lies in a long line", () => {
  const search = new WordSearch([[1, ["leader"]]]);
  for (let before = 2 ** 18 - 12; before < 2 ** 18; before += 1) {
    const { marked, count } = search.linesIn(encoded(`a\nb\n${"x".repeat(before)}leader\nc\n`));
    expect([count, marked]).toEqual([4, [{ index: 2, from: 4, to: before + 10, marks: 1 }]]);
  }
});

it("reads the same from bytes in any parts as from the whole text", { tags: "long" }, async () => {
  const lines = [
    "2026-01-05 10:00:01.000000 I | raft: a1000000000000a1 became candidate at term 2\n",
    "2026-01-05 10:00:02.000000 W | wal: sync duration of 2.5s, expected less than 1s\r\n",
    "2026-01-05 10:00:03.000000 W | etcdserver: Größe 12 überschritten\n",
    "==> b.log <==\n",
    "2026-01-05T10:00:04Z stderr P 2026-01-05 10:00:04.000000 I | raft: b2000000000000b2 bec\n" +
      "2026-01-05T10:00:04Z stderr F ame leader at term 3\n",
  ];

  const read = (parts: readonly (string | Uint8Array)[]) => {
    const reader = new LogReader(2026);
    const file = reader.open("a.log", true);
    for (const part of parts) file.add(part);
    file.end();
    const { facts, lines: count, warnings } = reader.result;
    return { facts: facts.map((fact) => plainFact(factRecord(fact, undefined))), count, warnings };
  };

  const texts = fc.array(fc.constantFrom(...lines), { maxLength: 12 });
  await fc.assert(
    fc.property(texts, fc.integer({ min: 1, max: 400 }), (some, size) => {
      const bytes = encoded(some.join(""));
      const parts = Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) =>
        bytes.subarray(at * size, (at + 1) * size),
      );
      expect(read(parts)).toEqual(read([some.join("")]));
    }),
  );
});
