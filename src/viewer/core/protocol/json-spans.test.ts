import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseJson } from "../base/index.ts";
import { jsonSpans } from "./json-spans.ts";

function valuesIn(text: string): readonly string[] {
  return [...jsonSpans(text)].map(({ start, end }) => text.slice(start, end));
}

/** The same search by trial and error: from each start, `JSON.parse` is given every length. */
function valuesByTrial(text: string): readonly string[] {
  const start = text.search(/[[{]\s*"|"[^"]*\\"/);
  if (start < 0) return [];

  for (let end = start + 1; end <= text.length; end += 1) {
    const source = text.slice(start, end);
    const isValue = /["\]}]$/.test(source) && parseJson(source) !== undefined;
    if (isValue) return [source, ...valuesByTrial(text.slice(end))];
  }

  const string = cutOffString(text.slice(start));
  if (string === undefined) return valuesByTrial(text.slice(start + 1));

  return [string, ...valuesByTrial(text.slice(start + string.length))];
}

function cutOffString(text: string): string | undefined {
  let part = text;
  while (part !== "" && typeof parseJson(`${part}"`) !== "string") part = part.slice(0, -1);
  return part.includes('\\"') ? part.replace(/[[{] *$/, "") : undefined;
}

it.each([
  ['apply {"a":[1,{}]} at 7', ['{"a":[1,{}]}']],
  ['{"a":{"b":["c"],', ['["c"]']],
  ['["SET" "a"] ["GET","a"]', ['["GET","a"]']],
  ['id="7" command="{\\"a\\":1}"', ['"{\\"a\\":1}"']],
  ['command="{\\"a\\":', ['"{\\"a\\":']],
  ['"a\\" {\n"b":1}', ['"a\\" ', '{\n"b":1}']],
  ['{"index":00000000000000000007}', ['{"index":00000000000000000007}']],
])("finds the values in %s", (text, values) => {
  expect(valuesIn(text)).toEqual(values);
});

it("finds any object, however it is indented", async () => {
  const indent = fc.constantFrom("", " ", "\t", "\r\n");
  await fc.assert(
    fc.property(fc.jsonValue({ stringUnit: "binary" }), indent, (value, space) => {
      const source = JSON.stringify({ value }, null, space);
      expect(valuesIn(`apply ${source} at 7`)).toEqual([source]);
    }),
  );
});

it("agrees with JSON.parse about damaged values", async () => {
  const piece = fc.constantFrom(
    ...String.raw`{"a": ["a", {"a":1} ["a"] [] {} { } [ ] " \" \\ \u00e9 \x , : 0 -1.5e3 . null`.split(
      " ",
    ),
    " ",
    "\n",
  );

  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 16, size: "max" }), (pieces) => {
      const text = pieces.join("");
      expect(valuesIn(text)).toEqual(valuesByTrial(text));
    }),
    { numRuns: 1_000 },
  );
});
