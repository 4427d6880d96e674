/** Measures what it costs the built page to open the logs of three members, 100 MB each. */
import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { chooseFiles } from "./choose-files.ts";
import { openChromium } from "./chromium.ts";
import { MEMBERS, logOf } from "./log-files.ts";
import { servePages } from "./pages-server.ts";
import { median, table, verdict } from "./table.ts";
import { sized } from "./form.ts";

const FILE_BYTES = sized({ tiny: 1e6, full: 100e6 });
/** Of processor time: two cores have twice as much in 10 s. */
const LIMITS = { cpuMs: 10_000, memoryMb: (0.5 * MEMBERS.length * FILE_BYTES) / 1e6 };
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
  const [cpu, memory, began] = [chromium.cpuMs(), chromium.memoryMb(), performance.now()];
  let most = memory;
  const sampling = setInterval(() => (most = Math.max(most, chromium.memoryMb())), SAMPLE_MS);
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

export async function benchLogs(): Promise<boolean> {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-bench-"));
  const site = await servePages(PAGE);
  try {
    const files = MEMBERS.map((name, member) => {
      const path = join(folder, `${name}.log`);
      for (const part of logOf(member, FILE_BYTES)) appendFileSync(path, part);
      return path;
    });
    const all: Opened[] = [];
    for (let run = 0; run < sized({ tiny: 1, short: 1, full: 3 }); run++)
      all.push(await open(site.url, files));
    return print(all);
  } finally {
    site.close();
    rmSync(folder, { recursive: true });
  }
}

function print(all: readonly Opened[]): boolean {
  const of = (value: (opened: Opened) => number): number => median(all.map(value));
  const [cpuMs, memoryMb] = [of((opened) => opened.cpuMs), of((opened) => opened.memoryMb)];
  const is = { cpu: cpuMs <= LIMITS.cpuMs, memory: memoryMb <= LIMITS.memoryMb };
  const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;
  const most = `≤ ${LIMITS.memoryMb.toFixed(0)} MB`;
  const rows = [
    ["processor time", seconds(cpuMs), `≤ ${seconds(LIMITS.cpuMs)}`, verdict(is.cpu)],
    ["from choosing them to the timeline", seconds(of(({ wallMs }) => wallMs)), "", ""],
    ["more memory than before", `${memoryMb.toFixed(0)} MB`, most, verdict(is.memory)],
    ["longest time without a frame", seconds(of(({ stillMs }) => stillMs)), "", ""],
  ];
  console.log(
    table(
      `Logs: three of ${FILE_BYTES / 1e6} MB in the page`,
      ["what", "ours", "target", ""],
      rows,
    ),
  );
  return is.cpu && is.memory;
}
