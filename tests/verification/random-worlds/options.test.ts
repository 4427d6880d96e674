import { expect, it, test } from "vitest";
import { readOptions } from "./options.ts";
import { checkSeed } from "./seed.ts";

test.each([["--seeds=0"], ["--steps=many"], ["--seed=-1"], ["--workers=65"], ["--what"], ["5"]])(
  "%s is rejected with a sentence and the usage",
  (arg) => {
    const options = readOptions([arg]);
    expect(options.ok ? "" : options.error).toMatch(/.+\nUsage: npm run verify -- raft/);
  },
);

it("searches the named small worlds, and rejects unknown names", () => {
  const options = readOptions(["--states", "write", "candidates"]);
  expect(options.ok && options.value).toMatchObject({
    states: true,
    names: ["write", "candidates"],
  });
  expect(readOptions(["--states", "everything"]).ok).toBe(false);
  expect(readOptions(["write"]).ok).toBe(false);
});

it("checks a hundred worlds by default", () => {
  const options = readOptions([]);
  expect(options.ok && options.value).toMatchObject({ seeds: 100, from: 1, steps: 10_000 });
});

it("finds no violation in real Raft", () => {
  expect(checkSeed(1, 500, true)).toEqual({ seed: 1, steps: 500, report: undefined });
});
