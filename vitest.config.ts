/** The unit and property tests. tests/README.md explains the three projects. */
import { type TestProjectInlineConfiguration, defineConfig } from "vitest/config";
import { shortOrLong } from "./tests/support/core/long.ts";
import { boundImports } from "./tools/bound-imports.ts";

// A random seed is drawn here, so that all workers get the same one.
if (process.env["RAFTGLASS_SEED"] === "random") {
  process.env["RAFTGLASS_SEED"] = String(1 + Math.floor(Math.random() * 2 ** 31));
}

const ALL = "{src,server,tests,tools}/**/*.test.{ts,tsx}";
const LONG = "{src,server,tests,tools}/**/*.{long,timed}.test.ts";
/** The long tests in these folders only compute, so a busy machine can't fail them. */
const LONG_VIRTUAL = [
  "src/*/core/**/*.long.test.ts",
  "tests/{findings,logs,scoreboard,verification}/**/*.long.test.ts",
];
/** These tests need a build, and have configurations of their own. */
const NEED_BUILD = ["tests/clusters/**", "tests/docs/**"];

interface Project {
  readonly include: string[];
  readonly exclude?: string[];
  /** When a test counts as hung. It allows for a machine several times slower than ours. */
  readonly timeoutMs?: number;
  readonly skipsLongTag?: boolean;
}

function project(name: string, settings: Project): TestProjectInlineConfiguration {
  const { include, exclude = [], timeoutMs = 90_000, skipsLongTag = false } = settings;
  return {
    // Coverage would count the statements that the plugin adds.
    plugins: process.argv.includes("--coverage") ? [] : [boundImports],
    test: {
      name,
      include,
      exclude: [...exclude, ...NEED_BUILD],
      tags: [{ name: "long", description: "Large inputs, or many runs", skip: skipsLongTag }],
      setupFiles: ["tests/support/core/unit-setup.ts"],
      // Loading the code anew for each file would double the time. Tests clean up after themselves.
      isolate: false,
      // Most objects are short-lived, so a larger young generation saves garbage collection.
      execArgv: ["--min-semi-space-size=32", "--max-semi-space-size=64"],
      testTimeout: shortOrLong(timeoutMs, 1_800_000),
      hookTimeout: timeoutMs,
      expect: { poll: { timeout: 60_000, interval: 10 } },
      restoreMocks: true,
    },
  };
}

export default defineConfig(({ mode }) => {
  const isQuick = mode === "quick";
  const quick = project("quick", { include: [ALL], exclude: [LONG], skipsLongTag: isQuick });

  const long = [
    // CI runs these at low priority, where a test may wait minutes for a processor.
    project("long-virtual", { include: LONG_VIRTUAL, timeoutMs: 400_000 }),
    project("long-real", { include: [LONG], exclude: LONG_VIRTUAL }),
  ];

  return {
    test: {
      // The manual's examples mostly wait, so `npm test` runs them beside the quick tests.
      projects: isQuick ? ["tests/docs/vitest.config.ts", quick] : [quick, ...long],
      // Many tests mostly wait for sockets and timers, so two cores can carry three workers.
      maxWorkers: 3,
      coverage: {
        include: ["{src,server}/**/*.{ts,tsx}"],
        exclude: ["**/*.test.{ts,tsx}"],
        reporter: ["text-summary", "html"],
        reportsDirectory: "dist/coverage",
      },
    },
  };
});
