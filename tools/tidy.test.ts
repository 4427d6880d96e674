/** The few rules for the source that the linter cannot express. */
import { describe, expect, it } from "vitest";
import { sourceTree } from "./source-tree.ts";

const FILES = [...sourceTree()];
const TESTS = FILES.filter(([path]) => /\.test\.tsx?$|^e2e\//.test(path));
/** What the product runs: in the page, and in the command line. */
const PRODUCT = FILES.filter(([path]) => /^(src|server)\//.test(path) && !path.includes(".test."));

/** `file:line` of each line for which the rule does not hold. */
function linesWhere(
  files: readonly (readonly [string, string])[],
  breaks: (line: string) => boolean,
): readonly string[] {
  return files.flatMap(([path, text]) =>
    text.split("\n").flatMap((line, index) => (breaks(line) ? [`${path}:${index + 1}`] : [])),
  );
}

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
  it("are all run", () => {
    const skips = /\b(it|test|describe)(\.\w+)*\.(only|skip|todo|fails|fixme)\b/;
    const renamed = /(?<![.\w])(fit|xit|xdescribe)\(/;
    const isSkipped = (line: string): boolean => skips.test(line) || renamed.test(line);
    expect(linesWhere(TESTS, isSkipped)).toEqual([]);
  });

  it("never sleep", () => {
    const sleeps = /waitForTimeout|new Promise\(\(?\w*\)?\s*=>\s*(?:void )?setTimeout/;
    expect(
      linesWhere(TESTS, (line) => sleeps.test(line) && !line.includes("const sleeps")),
    ).toEqual([]);
  });
});
