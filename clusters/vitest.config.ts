import { defineConfig } from "vitest/config";

const IS_TIMED = process.env["RAFTGLASS_HOLD_PROCESSOR"] === "1";

/**
 * Tests against real clusters, whose servers must be installed. `npm run clusters` runs the files
 * side by side and judges no timing. `npm run clusters:cost` runs them one at a time, and also
 * checks delays and what watching costs.
 */
export default defineConfig({
  test: {
    include: ["clusters/**/*.test.ts"],
    exclude: IS_TIMED ? [] : ["**/*-cost.test.ts"],
    environment: "node",
    // The tests mostly wait for elections and timeouts, so two cores can carry four of them.
    maxWorkers: IS_TIMED ? 1 : 4,
    // A last resort: each wait has a shorter limit of its own, and names what it waited for.
    testTimeout: 600_000,
    hookTimeout: 60_000,
    expect: { poll: { timeout: 60_000 } },
    restoreMocks: true,
  },
});
