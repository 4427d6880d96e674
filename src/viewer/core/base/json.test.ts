import { expect, it } from "vitest";
import { rewriteJson } from "./json.ts";

const text = (_: string, value: string): string => value;

it("asks once for each name, and keeps the order and the values of the fields", () => {
  const asked: string[] = [];
  const name = (old: string): string => {
    asked.push(old);
    return old.replace("b", "B");
  };
  const rewritten = rewriteJson({ a: 1, b: 2, c: 3 }, { text, name });
  expect(JSON.stringify(rewritten)).toBe('{"a":1,"B":2,"c":3}');
  expect(asked).toEqual(["a", "b", "c"]);
});

it("returns the same object if no name changes", () => {
  const lag = { "http://10.0.0.1:2380": 1, "http://10.0.0.2:2380": 0 };
  expect(rewriteJson(lag, { text, name: (name) => name })).toBe(lag);
});

it("copies only what holds a change, and leaves the original as it was", () => {
  const source = '{"same":{"list":["b"]},"list":["b","a",["a"]],"__proto__":{"text":"a"}}';
  const json = JSON.parse(source) as { same: unknown };
  const rewritten = rewriteJson(json, { text: (_, value) => value.replace("a", "A") });
  expect(JSON.stringify(rewritten)).toBe(source.replaceAll('"a"', '"A"'));
  expect(rewritten.same).toBe(json.same);
  expect(JSON.stringify(json)).toBe(source);
});

it("uses a field's own rewrite for all that it holds, and for nothing else", () => {
  const upper = { text: (_: string, value: string) => value.toUpperCase() };
  const rewritten = rewriteJson(
    { before: "a", loud: { list: ["b"] }, after: "c" },
    { text, inField: (_, name) => (name === "loud" ? upper : undefined) },
  );
  expect(rewritten).toEqual({ before: "a", loud: { list: ["B"] }, after: "c" });
});
