import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { findNewerFunctions } from "./newer-functions.ts";

const HARMLESS = [
  // Without this reader, files are read in slices.
  "blob-bytes.ts ReadableStreamBYOBReader",
  "blob-bytes.ts ReadableStreamBYOBReader/cancel",
  "blob-bytes.ts ReadableStreamBYOBReader/read",
  // Without a file picker, a recording is downloaded.
  "file-output.ts FileSystemFileHandle/createWritable",
  "file-output.ts FileSystemWritableFileStream/seek",
  "file-output.ts FileSystemWritableFileStream/write",
  // This is the default reader's `cancel`, which shares the declaration.
  "link-encoding.ts ReadableStreamBYOBReader/cancel",
];

const usesIn = (config: string): readonly string[] => [
  ...new Set(findNewerFunctions(config).map(({ file, feature }) => `${basename(file)} ${feature}`)),
];

test("the page needs no function that the oldest browsers lack", { tags: "long" }, () => {
  expect(usesIn(resolve("src/tsconfig.json")).toSorted()).toEqual(HARMLESS);
});

test("finds newer functions, but not our own of the same name", { tags: "long" }, () => {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-newer-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));

  const files = {
    "tsconfig.json": "{}",
    "new.ts": 'URL.canParse("…………"); document.body.checkVisibility(); requestIdleCallback(close);',
    "old.ts": "const own = { canParse() {} }; own.canParse(); structuredClone(JSON.parse('1'));",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

  expect(usesIn(join(folder, "tsconfig.json"))).toEqual([
    "new.ts URL/canParse_static",
    "new.ts Element/checkVisibility",
    "new.ts Window/requestIdleCallback",
  ]);
});
