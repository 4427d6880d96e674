import { expect, test } from "vitest";
import { stateOf } from "#tests/support/core/layout-fixture.ts";
import { START } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { isOfflineWanted, waitForCalm } from "./offline.ts";

test.each([
  ["a calm cluster", 4, () => true],
  ["an election", 10, (second: number) => second < 3 || second >= 6],
  ["endless elections", 30, (second: number) => second % 2 === 0],
])("with %s, caching begins after %i s", async (_, expected, leadsAt) => {
  let second = 0;
  const state = () => stateOf(["a"], leadsAt(second) ? "leader" : "candidate");

  await waitForCalm(
    () => ({ cluster: reduce(EMPTY_CLUSTER, state(), START), loading: undefined }),
    () => {
      second += 1;
      return Promise.resolve();
    },
  );

  expect(second).toBe(expected);
});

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
