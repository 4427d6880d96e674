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
