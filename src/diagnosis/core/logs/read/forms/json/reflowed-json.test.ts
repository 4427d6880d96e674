/** Which lines of JSON count as wrapped. */
import { expect, test } from "vitest";
import { reflowedJsonForm } from "./reflowed-json.ts";

const LINES = ['{"msg":"a b"}', '{"msg":"became leader"}', '{"msg":"lost its leader at term 2"}'];

test("whole lines with spaces after them are not wrapped", () => {
  expect(reflowedJsonForm(LINES.map((line) => `${line}  `))).toBeUndefined();
});

test("lines that are broken at a space are wrapped", () => {
  const broken = LINES.flatMap((line) => line.split(/ (?=\S+$)/));
  expect(reflowedJsonForm(broken)).toBeDefined();
});
