/** The Go client has each function that the manual calls. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

const SOURCE = readFileSync("clients/go/raftglass.go", "utf8");
const CALL = /(?<=\b(?:raftglass|reporter|Lab)\.)[A-Z]\w+(?=\()/g;

it.each(["docs/guides/lab.md", "docs/reference/instrumentation.md"])("%s", (page) => {
  const called = readFileSync(page, "utf8").match(CALL)!;
  const declared: readonly string[] = SOURCE.match(/(?<=^func (?:\([^)]+\) )?)\w+/gm)!;
  expect(called.filter((name) => !declared.includes(name))).toEqual([]);
});
