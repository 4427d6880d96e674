import { fileURLToPath } from "node:url";
import { type TestProjectInlineConfiguration, defineConfig } from "vitest/config";

const IS_TIMED = process.env["RAFTGLASS_HOLD_PROCESSOR"] === "1";
const RABBITMQ = "tests/clusters/rabbitmq*.test.ts";
const OUTAGES = "tests/clusters/outages/*.test.ts";

/**
 * Tests against real clusters, whose servers must be installed. `npm run clusters` runs the files
 * side by side and judges no timing. `npm run verify -- cost` runs them one at a time, and also
 * checks delays and what watching costs.
 */
export default defineConfig({
  test: {
    projects: [
      // These mostly wait for elections and timeouts, so two cores can carry four of them.
      project("others", ["tests/clusters/**/*.test.ts"], [RABBITMQ, OUTAGES], IS_TIMED ? 1 : 4, 0),
      // One cluster that starts takes both cores, and another's nodes then miss each other.
      project("rabbitmq", [RABBITMQ], [], 1, 1),
      // On a busy machine, servers have problems that no script has caused.
      project("outages", [OUTAGES], [], 1, 2),
    ],
  },
});

function project(
  name: string,
  include: string[],
  exclude: string[],
  maxWorkers: number,
  groupOrder: number,
): TestProjectInlineConfiguration {
  return {
    test: {
      name,
      root: fileURLToPath(new URL("../..", import.meta.url)),
      include,
      exclude: IS_TIMED ? exclude : [...exclude, "**/*-cost.test.ts"],
      maxWorkers,
      sequence: { groupOrder },
      // A last resort: each wait has a shorter limit of its own, and names what it waited for.
      testTimeout: 600_000,
      hookTimeout: 60_000,
      expect: { poll: { timeout: 60_000 } },
      restoreMocks: true,
    },
  };
}
