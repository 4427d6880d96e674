import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** The console examples need the built command, so `npm run unit` leaves them out. */
export default defineConfig({
  test: {
    name: "examples",
    root: fileURLToPath(new URL("../..", import.meta.url)),
    include: ["tests/docs/*.test.ts"],
    testTimeout: 90_000,
    // Like the unit tests, or Vitest would run these only after them.
    isolate: false,
    maxWorkers: 3,
  },
});
