/**
 * Runs every console block of the manual with the built command. Each block starts at the root of
 * the checkout. `npm run examples -- --update` rewrites the outputs that are stale.
 */
import { readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { needsSymlinks } from "../support/server/platform.ts";
import { OPENING_FENCE, matchesOutput, refreshExamples } from "./refresh-examples.ts";

const read = (path: string): string => readFileSync(path, "utf8");
const fenced = (text: string): string => `\`\`\`console\n${text}\n\`\`\`\n`;

const PAGES = [
  "README.md",
  "CONTRIBUTING.md",
  ...readdirSync("docs", { recursive: true, encoding: "utf8" }).map((name) => join("docs", name)),
].filter((path) => path.endsWith(".md") && read(path).search(OPENING_FENCE) >= 0);

beforeEach(needsSymlinks);

test.each(PAGES)("the examples in %s print what they show", async (path) => {
  await expect(await refreshExamples(read(path))).toMatchFileSnapshot(resolve(path));
});

test("every guide has an example", () => {
  const guides = readdirSync("docs/guides")
    .filter((name) => name.endsWith(".md"))
    .map((name) => join("docs/guides", name));
  expect(PAGES).toEqual(expect.arrayContaining(guides));
});

test.each(["", "   ", "> "])("a stale output is replaced in a block indented by %j", async (by) => {
  const page = (output: string) => fenced(`$ echo new\n${output}`).replaceAll(/^(?=.)/gm, by);
  expect(await refreshExamples(page("old"))).toBe(page("new"));
});

test.each([
  ["$ raftglass check missing.ndjson\n…", "Can't run"],
  ["$ cat missing.log | head\n…", "Can't run"],
  ["$ echo 127.0.0.1:10200\n…", "No earlier example starts a server"],
  ["raftglass demo", "must begin with"],
])("the block %j fails", async (block, reason) => {
  await expect(refreshExamples(fenced(block))).rejects.toThrow(reason);
});

test.each([
  ["a leads.\n…\n", false, true],
  ["a …\nIt took 5 ms.\n", false, true],
  ["a …\n", false, false],
  ["a leads.\n", false, false],
  ["…\ntook 5 ms.\n", false, false],
  ["a leads.\nIt took 7 ms.\n", false, false],
  ["a leads.\nIt took 7 ms.\n", true, true],
  ["b leads.\nIt took 7 ms.\n", true, false],
])("the output %j, live: %s, matches: %s", (shown, isLive, expected) => {
  expect(matchesOutput(shown, { text: "a leads.\nIt took 5 ms.\n", isLive })).toBe(expected);
});
