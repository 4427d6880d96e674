import { expect, test } from "vitest";
import { isOfflineWanted } from "./offline.ts";

test("the address decides, and its choice lasts", () => {
  const items = new Map<string, string>();
  const localStorage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
  };
  const asked = [undefined, "off", undefined, "on", undefined, "x"];
  expect(asked.map((text) => isOfflineWanted(text, { localStorage }))).toEqual([
    true,
    false,
    false,
    true,
    true,
    true,
  ]);
});

test("where the browser refuses its storage, only the address counts", () => {
  const page = {
    get localStorage(): never {
      throw new Error("SecurityError");
    },
  };
  expect(isOfflineWanted("off", page)).toBe(false);
  expect(isOfflineWanted(undefined, page)).toBe(true);
});
