import { defineConfig } from "vitest/config";
import { sourceTree } from "./tools/source-tree.ts";
import { boundImports } from "./tools/bound-imports.ts";
import { shortOrLong } from "./tests/support/core/long.ts";

// One seed for all workers.
if (process.env["RAFTGLASS_SEED"] === "random")
  process.env["RAFTGLASS_SEED"] = String(1 + Math.floor(Math.random() * 2 ** 31));

const ALL = "{src,server,tests,tools}/**/*.test.{ts,tsx}";
const LONG = "{src,server,tests,tools}/**/*.long.test.ts";
const COMPUTING = /^(src\/(\w+\/)?core|tests\/(findings|logs|scoreboard|verification))\//;

function testFiles(mode: string): string[] {
  if (mode === "quick") return [ALL, `!${LONG}`];
  if (!mode.startsWith("long")) return [ALL];
  return [...sourceTree()].flatMap(([path, text]) => {
    // Loading every file to look for the tag would take a minute.
    const isLong = path.includes(".long.") || /\btags: \[?"long"/.test(text);
    const onlyComputes = COMPUTING.test(path) && !/\btimeout:|\.poll\(|\bwaitFor\(/.test(text);
    const part = onlyComputes ? "long-virtual" : "long-real";
    return isLong && path.includes(".test.") && (mode === "long" || mode === part) ? path : [];
  });
}

/** At low priority, a test may wait minutes for a processor. */
const hangLimit = (mode: string): number => (mode === "long-virtual" ? 400_000 : 90_000);

/**
 * Unit and property tests: everything beside the code. Browser tests and benchmarks run elsewhere.
 * `--mode quick` leaves out the long tests, and `--mode long` runs only them. CI runs them in two
 * parts: `long-virtual` only computes, so it can run at low priority, and `long-real` is the rest.
 */
export default defineConfig(({ mode }) => ({
  plugins: [boundImports],
  test: {
    include: testFiles(mode),
    exclude: ["tests/clusters/**", "tests/docs/**"],
    tags: [{ name: "long", description: "Large inputs, or many runs", skip: mode === "quick" }],
    environment: "node",
    setupFiles: ["tests/support/core/unit-setup.ts"],
    // Many tests wait for sockets and timers more than they compute: one more than two cores.
    maxWorkers: 3,
    // Loading the code anew for each file took half of the time. Tests clean up after themselves.
    isolate: false,
    // Most objects die young: with this room few of them are ever copied.
    execArgv: ["--min-semi-space-size=32", "--max-semi-space-size=64"],
    // A test waits for what it needs and is done at once; the limits are for what never comes, on a
    // machine several times slower than ours.
    testTimeout: shortOrLong(hangLimit(mode), 1_800_000),
    hookTimeout: hangLimit(mode),
    expect: { poll: { timeout: 60_000, interval: 10 } },
    // A test that needs another to have run first should not pass by luck.
    sequence: { shuffle: { files: false, tests: false } },
    restoreMocks: true,
  },
}));
