import { defineConfig } from "vitest/config";

/** The console examples need the built command, so they run apart from the unit tests. */
export default defineConfig({
  test: { include: ["tests/docs/*.test.ts"], testTimeout: 90_000 },
});
