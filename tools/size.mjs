/**
 * The size gate: how many bytes of scripts and styles, gzipped, a real browser requests on a first
 * visit. It also counts those requests.
 * Run it after the build: `npm run verify -- size`.
 */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { gzipSync } from "node:zlib";
import { chromium } from "@playwright/test";

const MOST_BYTES = 583_000;
const MOST_REQUESTS = 10;
/** The page is complete when it has requested nothing more for this long. */
const SETTLED_MS = 1_000;

function pageAddress(server) {
  return new Promise((resolve, reject) => {
    createInterface(server.stdout).once("line", (line) => resolve(JSON.parse(line).page));
    server.once("exit", () => reject(new Error("No page is served. Run `npm run build` first.")));
  });
}

/** What a browser with an empty cache requests until `selector` shows and the page is complete. */
async function visit(browser, address, selector) {
  // The service worker stores every file for use offline, but nobody waits for that.
  const page = await browser.newPage({ serviceWorkers: "block" });
  await page.goto(address);
  await page.waitForSelector(selector);
  const nextRequest = () => page.waitForEvent("request", { timeout: SETTLED_MS }).catch(() => {});
  while (await nextRequest());
  const paths = await page.evaluate(() =>
    performance.getEntriesByType("resource").map(({ name }) => new URL(name).pathname),
  );
  await page.close();

  return paths.filter((path) => /\.(js|css)$/.test(path));
}

function report(name, paths) {
  const files = [...new Set(paths)]
    .map((path) => [gzipSync(readFileSync(`dist/page${path}`), { level: 9 }).length, path])
    .toSorted(([a], [b]) => b - a);
  const total = files.reduce((sum, [bytes]) => sum + bytes, 0);
  const print = (bytes, text) => console.log(`${bytes.toLocaleString("en").padStart(9)}  ${text}`);
  const requests = `${files.length} files; at most ${MOST_REQUESTS}`;
  print(total, `${name}; at most ${MOST_BYTES.toLocaleString("en")} (${requests})`);
  if (total > 0 && total <= MOST_BYTES && files.length <= MOST_REQUESTS) return;

  for (const [bytes, path] of files) print(bytes, `  ${path}`);
  console.error(
    total === 0 ? "Nothing was measured." : `Too many bytes, or over ${MOST_REQUESTS} files.`,
  );
  process.exitCode = 1;
}

const browser = await chromium.launch({
  executablePath: process.env.RAFTGLASS_CHROMIUM,
  ignoreDefaultArgs: ["--hide-scrollbars"],
});
const ports = ["--port", "0", "--export-port", "0"];
const server = spawn(process.execPath, [
  "dist/server/cli.js",
  "demo",
  "--no-chaos",
  "--json",
  ...ports,
]);
try {
  const address = await pageAddress(server);
  const cluster = await visit(browser, address, ".time-bar canvas");
  // Without a usable exporter, the start page is shown.
  const start = await visit(browser, `${address}?exporter=0`, ".connect");
  report("first visit to the demo", cluster);
  report("first visit to the start page", start);
} finally {
  server.kill();
  await browser.close();
}
