/** Measures what the logs of three members, 100 MB each, cost the command and the built page. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { chooseFiles } from "./choose-files.ts";
import { openChromium } from "./chromium.ts";
import { FILE_BYTES, RUNS, benchLogCommands } from "./log-commands.ts";
import { MEMBERS } from "./log-files.ts";
import { servePages } from "./pages-server.ts";
import { median, seconds } from "./table.ts";
import { judgeAmount, judgeRatio } from "./targets.ts";
import { sized } from "./form.ts";

const LIMITS = { timesCommand: 2, memoryMb: (0.5 * MEMBERS.length * FILE_BYTES) / 1e6 };
const SAMPLE_MS = 100;
const PAGE = fileURLToPath(new URL("../../page/", import.meta.url));

interface Opened {
  readonly wallMs: number;
  readonly cpuMs: number;
  /** More than before, at most. */
  readonly memoryMb: number;
  /** The longest time between two frames of the page. */
  readonly stillMs: number;
}

async function open(site: string, files: readonly string[]): Promise<Opened> {
  const chromium = await openChromium({ uncapped: false });
  const page = await chromium.newPage();
  await page.goto(site);
  await page.until(() => document.querySelector('input[type="file"]') !== null);
  await sleep(sized({ tiny: 200, full: 1_000 }));

  await page.evaluate(() => {
    window.delays = [0];
    let before = performance.now();
    const look = (now: number): void => {
      window.delays = [Math.max(window.delays[0] ?? 0, now - before)];
      before = now;
      requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });

  const cpu = chromium.cpuMs();
  const memory = chromium.memoryMb();
  const began = performance.now();
  let most = memory;
  const sampling = setInterval(() => {
    most = Math.max(most, chromium.memoryMb());
  }, SAMPLE_MS);
  await chooseFiles(page, files);
  await page.until(() => document.querySelector('[aria-label="Timeline"] canvas') !== null);
  const opened = { wallMs: performance.now() - began, cpuMs: chromium.cpuMs() - cpu };
  await sleep(sized({ tiny: 200, full: 1_000 }));
  clearInterval(sampling);
  const [stillMs = Number.NaN] = await page.evaluate(() => window.delays);
  await page.close();
  await chromium.close();

  return { ...opened, memoryMb: most - memory, stillMs };
}

export async function benchLogs(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-bench-"));
  const site = await servePages(PAGE);
  try {
    const { files, wallMs } = benchLogCommands(folder);
    const all: Opened[] = [];
    for (let run = 0; run < RUNS; run++) all.push(await open(site.url, files));
    judgePage(all, wallMs);
  } finally {
    site.close();
    rmSync(folder, { recursive: true });
  }
}

function judgePage(all: readonly Opened[], commandMs: number): void {
  const of = (value: (opened: Opened) => number): number => median(all.map(value));
  const wallMs = of((opened) => opened.wallMs);
  const cpuMs = of((opened) => opened.cpuMs);
  const memoryMb = of((opened) => opened.memoryMb);

  judgeRatio(
    "three logs in the page",
    [wallMs, "ms", cpuMs],
    [commandMs, "the command"],
    ["≤", LIMITS.timesCommand],
  );

  judgeAmount("three logs in the page: added memory", [memoryMb, "MB"], ["≤", LIMITS.memoryMb]);
  const cpu = seconds(cpuMs);
  const still = seconds(of(({ stillMs }) => stillMs));
  console.log(`\nLogs in the page: ${cpu} of processor time, at most ${still} without a frame.`);
}
