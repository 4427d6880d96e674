/** Runs before each file of unit tests. */
import fc from "fast-check";
import { afterAll, beforeEach, vi } from "vitest";
import { SEED } from "./seed.ts";

fc.configureGlobal({ seed: SEED });

// Files share their modules: one that is still loading when its file ends would fail for the next.
afterAll(() => vi.dynamicImportSettled());
// They share the globals, too, and zstd loads its decoder with `fetch`.
afterAll(() => void vi.unstubAllGlobals());

// A file may have tests of both kinds, and `--mode quick` runs the quick ones.
if (process.env["MODE"]?.startsWith("long") === true) {
  beforeEach(({ task, skip }) => {
    skip(!task.file.name.includes(".long.") && task.tags?.includes("long") !== true);
  });
}
