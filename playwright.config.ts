/** Browser tests: the built server, real sockets and a real Chromium. `npm run e2e` runs them. */
import { defineConfig } from "@playwright/test";
import { FIREFOX } from "./e2e/support/find-firefox.ts";

/** Named by tools/with-chromium.mjs; without it Playwright looks for its own. */
const chromium = process.env["RAFTGLASS_CHROMIUM"];
/** The one without windows is faster, but has no notifications and installs no apps. */
const windowed = process.env["RAFTGLASS_CHROMIUM_WITH_WINDOWS"] ?? chromium;

const FLAGS = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];
// Chromium has no sandbox for root, which is who runs in a container.
if (process.getuid?.() === 0) FLAGS.push("--no-sandbox");

const WITH_WINDOWS = ["**/notifications.spec.ts", "**/installed-app.spec.ts"];

const launch = (path: string | undefined) => ({
  launchOptions: { args: FLAGS, ...(path !== undefined && { executablePath: path }) },
});

/** In CI a missing Firefox is a failure; elsewhere its tests are left out. */
const withoutFirefox = FIREFOX === undefined && process.env["CI"] === undefined;
if (withoutFirefox && process.env["TEST_WORKER_INDEX"] === undefined) {
  process.stderr.write(
    "No Firefox was found, so nothing is tested with it: install firefox-esr.\n",
  );
}

export default defineConfig({
  testDir: "e2e",
  projects: [
    // `npm test` runs only those with the tag `@smoke`: the main path of each everyday feature.
    {
      name: "page",
      testIgnore: [...WITH_WINDOWS, ...(withoutFirefox ? ["**/firefox.spec.ts"] : [])],
    },
    { name: "windows", testMatch: WITH_WINDOWS, use: launch(windowed) },
    // No test: `npm run verify -- screenshots` takes pictures for people to look at.
    { name: "screenshots", testMatch: "**/take-screenshots.ts" },
  ],
  outputDir: "e2e/results",
  // The picture is drawn by the same code everywhere, and text is left out of what is compared.
  snapshotPathTemplate: "e2e/screenshots/{arg}{ext}",
  fullyParallel: true,
  // Tests wait more than they compute: two cores are enough for three at once.
  workers: 3,
  forbidOnly: true,
  // A test that passes only at the second try has failed.
  retries: 0,
  // For what never comes, on a machine several times slower than ours.
  timeout: 120_000,
  expect: { timeout: 40_000 },
  reporter: "list",
  use: {
    browserName: "chromium",
    viewport: { width: 1_280, height: 800 },
    locale: "en",
    colorScheme: "light",
    // What is tested is the page as it was just built; offline.spec.ts lets them be.
    serviceWorkers: "block",
    ...launch(chromium),
  },
});
