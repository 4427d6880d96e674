/** Browser tests: the built server, real sockets and a real Chromium. `npm run e2e` runs them. */
import { defineConfig } from "@playwright/test";
import { FIREFOX } from "./e2e/support/find-firefox.ts";
import { HAS_WEBKIT, NO_WEBKIT } from "./e2e/support/webkit.ts";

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
  launchOptions: {
    args: FLAGS,
    // Scrollbars take room on most computers, so the layout must be tested with them.
    ignoreDefaultArgs: ["--hide-scrollbars"],
    ...(path !== undefined && { executablePath: path }),
  },
});

const NO_FIREFOX = "No Firefox was found, so it is left out: install firefox-esr.";
/** In CI a missing browser is a failure; elsewhere its tests are left out. */
const missing = [
  { tests: "**/firefox.spec.ts", isFound: FIREFOX !== undefined, message: NO_FIREFOX },
  { tests: "**/webkit.spec.ts", isFound: HAS_WEBKIT, message: NO_WEBKIT },
].filter(({ isFound }) => !isFound && process.env["CI"] === undefined);
if (process.env["TEST_WORKER_INDEX"] === undefined) {
  for (const { message } of missing) process.stderr.write(`${message}\n`);
}

export default defineConfig({
  testDir: "e2e",
  projects: [
    // `npm test` runs only those with the tag `@smoke`, which cover the main paths.
    {
      name: "page",
      testIgnore: [...WITH_WINDOWS, ...missing.map(({ tests }) => tests)],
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
