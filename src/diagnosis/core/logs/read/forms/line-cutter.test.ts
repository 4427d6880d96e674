import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LineCutter } from "./line-cutter.ts";

function cut(parts: readonly string[]): readonly string[] {
  const cutter = new LineCutter();
  const text = parts.map((part) => cutter.add(part)).join("") + cutter.end();
  return text.split("\n").slice(0, -1);
}

test("lines are the same however a file is read, and whatever ends them", async () => {
  const ends = fc.constantFrom("\n", "\r\n", "\r");
  const line = fc.constantFrom("a", "long line", "", '{"a":{}}');
  const lines = fc.array(fc.tuple(line, ends), { minLength: 1 });

  await fc.assert(
    fc.property(lines, fc.array(fc.nat(40)), (all, sizes) => {
      const text = `${all.flat().join("")}end`;
      const parts: string[] = [];
      let rest = text;
      for (const size of sizes) {
        parts.push(rest.slice(0, size));
        rest = rest.slice(size);
      }
      expect(cut([...parts, rest])).toEqual(text.split(/\r\n|\n|\r/));
    }),
  );
});

test("objects without line ends are lines, also where a part ends within one", () => {
  const objects = ['{"a":{"b":1}}', '{"@m":"}{"}', '{"c":"}{\\"d\\":"}'];
  for (let at = 0; at < objects.join("").length; at += 1) {
    const text = objects.join("");
    expect(cut([text.slice(0, at), text.slice(at)])).toEqual(objects);
  }
});

test("the pieces of a long line are one, and the next lines keep their numbers", () => {
  const lines = ["t stderr P ab", "t stderr P cd", "t stderr F ef", "t stderr F gh"];
  const joined = ["t stderr P abcdef", "", "", "t stderr F gh"];
  const text = lines.map((line) => `${line}\n`).join("");
  for (let at = 0; at < text.length; at += 1) {
    expect(cut([text.slice(0, at), text.slice(at)])).toEqual(joined);
  }
});
