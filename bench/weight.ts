/** Measures a first visit: what it loads, and the time until the first node is drawn. */
import { execFileSync } from "node:child_process";
import { openChromium } from "./chromium.ts";
import { meterFirstNode } from "./meters.ts";
import { startExporter } from "./processes.ts";
import { NODES } from "./stream.ts";
import { median } from "./table.ts";
import { judgeAmount, judgeRatio } from "./targets.ts";
import type { Sites } from "./viewer.ts";
import { sized } from "./form.ts";

/** The most that ours may take, as a share of an empty React page with the same socket. */
const SHARE = 1.5;
const RUNS = sized({ tiny: 1, short: 3, full: 5 });

/** Asks tools/size.mjs, which `npm run verify -- size` runs. */
function firstPicture(): { readonly bytes: number; readonly limit: number } {
  const report = execFileSync(process.execPath, ["tools/size.mjs"], { encoding: "utf8" });
  const line = /([\d,]+) {2}first picture; at most ([\d,]+)/.exec(report);
  const [bytes = NaN, limit = NaN] = (line ?? [])
    .slice(1)
    .map((n) => Number(n.replaceAll(",", "")));
  return { bytes, limit };
}

/** From navigation to the first node, in a browser that has nothing cached. */
async function firstNodeMs(address: string): Promise<number> {
  const chromium = await openChromium({ uncapped: false });
  const exporter = await startExporter();
  const page = await chromium.newPage();
  await page.prepare(meterFirstNode, NODES[0]?.uuid ?? "");
  await page.goto(`${address}?exporter=${encodeURIComponent(exporter.url)}`);
  await page.until(() => window.delays.length > 0);
  const [time = NaN] = await page.evaluate(() => window.delays);
  exporter.close();
  await chromium.close();
  return time;
}

export async function benchWeight(sites: Sites): Promise<void> {
  const { bytes, limit } = firstPicture();
  const ours: number[] = [];
  const react: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    ours.push(await firstNodeMs(sites.app));
    react.push(await firstNodeMs(`${sites.pages}/react.html`));
  }
  judgeAmount("first picture, gzipped", [bytes, "bytes"], ["≤", limit]);
  judgeRatio(
    "navigation to first node",
    [median(ours), "ms"],
    [median(react), "an empty React page"],
    ["≤", SHARE],
  );
}
