/** The few rules for the source that the linter cannot express. */
import { describe, expect, it } from "vitest";
import { sourceTree } from "./source-tree.ts";

const FILES = [...sourceTree()];
const TESTS = FILES.filter(([path]) => /\.test\.tsx?$|^e2e\//.test(path));
/** What the product runs: in the page, and in the command line. */
const PRODUCT = FILES.filter(([path]) => /^(src|server)\//.test(path) && !path.includes(".test."));

describe("the source", () => {
  it("is there to be looked at", () => {
    expect(FILES.length).toBeGreaterThan(40);
  });

  it("says at the top of each file what it is for", () => {
    const silent = PRODUCT.filter(
      ([path, text]) => !path.endsWith("/index.ts") && !/^((#!|\/\/\/ ).*\n)?\/\*/.test(text),
    );
    expect(silent.map(([path]) => path)).toEqual([]);
  });
});

describe("the tests", () => {
  it("never sleep", () => {
    const sleep = /new Promise\(\(?\w*\)?\s*=>\s*(?:void )?setTimeout/;
    const sleeping = TESTS.filter(([, text]) => sleep.test(text));
    expect(sleeping.map(([path]) => path)).toEqual([]);
  });
});
