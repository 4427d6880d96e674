/** Runs before each file of unit tests. */
import * as fc from "fast-check";
import { afterAll, vi } from "vitest";
import { SEED } from "./seed.ts";

fc.configureGlobal({ seed: SEED });

// Files share their modules: one that is still loading when its file ends would fail for the next.
afterAll(() => vi.dynamicImportSettled());
// They share the globals, too, and zstd loads its decoder with `fetch`.
afterAll(() => void vi.unstubAllGlobals());
