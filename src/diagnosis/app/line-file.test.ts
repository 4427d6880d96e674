import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LineFile, readerOf } from "./line-file.ts";

test("each line has the number that editors count, whatever ends it", async () => {
  const ends = fc.constantFrom("\n", "\r\n", "\r");
  const lines = fc.array(fc.tuple(fc.constantFrom("", "a", "ä", "long line"), ends), {
    maxLength: 1_000,
    size: "max",
  });

  await fc.assert(
    fc.property(lines, fc.nat(1_000), fc.nat(1_000), async (parts, from, count) => {
      const text = parts.flat().join("");
      const expected = text.split(/\r\n|\n|\r/);
      if (expected.at(-1) === "") expected.pop();
      const found = await new LineFile(new Blob([text])).between(from, from + count);
      const wanted = expected.map((each, index) => ({ line: index + 1, text: each }));
      expect(found).toEqual(wanted.slice(Math.max(0, from - 1), from + count));
    }),
    { numRuns: 50 },
  );
});

test("of a file that is not there, there are no lines", async () => {
  const lines = readerOf([{ name: "a.log", data: new Blob(["a\nb"]) }]);
  expect(await lines("a.log", 2, 9)).toEqual([{ line: 2, text: "b" }]);
  expect(await lines("other", 1, 1)).toEqual([]);
});
