/**
 * Measures how long the built page takes to open a recording of a million messages, and to seek.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { BenchPage } from "./bench-page.ts";
import { chooseFiles } from "./choose-files.ts";
import { openChromium } from "./chromium.ts";
import { meterInput, meterOpening } from "./meters.ts";
import { MESSAGES, OPEN_RATIO, measureParsing, recordingOf } from "./million.ts";
import { servePages } from "./pages-server.ts";
import { median, percentile, whole } from "./table.ts";
import { judgeDelay, judgeRatio } from "./targets.ts";
import { sized } from "./form.ts";

const SEEK_MS = 50;
const FOLDER = fileURLToPath(new URL("../../page/", import.meta.url));

interface Measured {
  readonly firstMs: number;
  readonly openMs: number;
  readonly cpuMs: number;
}

/** The page as it starts without a cluster, in a browser that has never seen it. */
async function measure(site: string, path: string, count: number): Promise<Measured> {
  const chromium = await openChromium({ uncapped: false });
  const page = await chromium.newPage();
  await page.prepare(meterOpening);
  await page.goto(site);
  await page.until(() => document.querySelector('input[type="file"]') !== null);
  await sleep(sized({ tiny: 200, full: 1_000 }));
  const cpuBefore = chromium.cpuMs();
  await chooseFiles(page, [path]);
  await page.until(() => window.delays.length === 2);
  const cpuMs = chromium.cpuMs() - cpuBefore;
  const [firstMs = Number.NaN, openMs = Number.NaN] = await page.evaluate(() => window.delays);
  const seeks = count === 0 ? [] : await seek(page, count);
  await page.close();
  if (count > 0) judgeDelay("seek by a click, p99", percentile(seeks, 0.99), SEEK_MS);
  await chromium.close();

  return { firstMs, openMs, cpuMs };
}

/** Clicks on the timeline at places of chance; milliseconds to the frame that shows the instant. */
async function seek(page: BenchPage, count: number): Promise<readonly number[]> {
  const timeline = '[aria-label="Timeline"] canvas';
  await page.until((selector) => document.querySelector(selector) !== null, timeline);
  await sleep(sized({ tiny: 200, full: 1_000 }));

  // A click seeks when it is let go.
  await page.evaluate(meterInput, ["pointerup"]);
  const box = await page.evaluate((selector) => {
    const { left, top, width, height } =
      document.querySelector(selector)?.getBoundingClientRect() ?? new DOMRect();
    return { left, top, width, height };
  }, timeline);
  for (let n = 0; n < count; n++) {
    // Spread evenly, and far from one another; the names of the lanes stand on the left.
    const part = 0.2 + 0.75 * ((n * 0.618_033_988_75) % 1);
    const x = box.left + box.width * part;
    const spot = { x, y: box.top + box.height / 2, button: "left", clickCount: 1 };
    await page.send("Input.dispatchMouseEvent", { ...spot, type: "mousePressed" });
    await page.send("Input.dispatchMouseEvent", { ...spot, type: "mouseReleased" });
    await page.until((so) => window.delays.length > so, n);
  }

  return page.evaluate(() => window.delays);
}

export async function benchTimePage(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-bench-"));
  const site = await servePages(FOLDER);
  try {
    const path = join(folder, "recording.ndjson");
    const text = recordingOf(MESSAGES);
    writeFileSync(path, text);
    const bare: number[] = [];
    const all: Measured[] = [];
    for (let run = 0; run < sized({ tiny: 1, short: 1, full: 5 }); run++) {
      bare.push(measureParsing(text));
      all.push(await measure(site.url, path, run === 0 ? sized({ tiny: 3, full: 100 }) : 0));
    }

    const of = (key: keyof Measured): number => median(all.map((each) => each[key]));
    judgeRatio(
      "open",
      [of("openMs"), "ms", of("cpuMs")],
      [median(bare), "parsing"],
      ["≤", OPEN_RATIO],
    );

    console.log(`\nThe page drew the recording's first frame after ${whole(of("firstMs"))} ms.`);
  } finally {
    site.close();
    rmSync(folder, { recursive: true });
  }
}
