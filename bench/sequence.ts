/** Measures the diagram's time on the main thread per frame, beside a diagram of SVG elements. */
import { setTimeout as sleep } from "node:timers/promises";
import type { BenchPage } from "./bench-page.ts";
import { type MeasuredBrowser, openChromium } from "./chromium.ts";
import { median, table, whole } from "./table.ts";
import { judgeDelay } from "./targets.ts";
import { sized } from "./form.ts";

const FRAME_MS = 1_000 / 60;
const CASES = [
  { arrows: 1_000, motion: "pan" },
  { arrows: 10_000, motion: "pan" },
  { arrows: 10_000, motion: "zoom" },
] as const;

interface Metrics {
  readonly metrics: readonly { readonly name: string; readonly value: number }[];
}

interface Measured {
  readonly mainMs: number;
  readonly framesPerSecond: number;
  readonly drawn: number;
}

/** Milliseconds that the main thread has spent on tasks. */
async function mainMs(page: BenchPage): Promise<number> {
  const { metrics } = await page.send<Metrics>("Performance.getMetrics");
  return (metrics.find(({ name }) => name === "TaskDuration")?.value ?? 0) * 1_000;
}

async function measure(chromium: MeasuredBrowser, url: string, ms: number): Promise<Measured> {
  const page = await chromium.newPage();
  await page.send("Performance.enable");
  await page.goto(url);
  await page.until(() => window.bench.frames > 5);
  await sleep(sized({ tiny: 0, full: 1_000 }));
  const look = () => page.evaluate(() => ({ ...window.bench }));
  const before = await look();
  const mainBefore = await mainMs(page);
  const began = performance.now();
  await sleep(ms);
  const after = await look();
  const mainAfter = await mainMs(page);
  const ended = performance.now();
  await page.close();
  const frames = after.frames - before.frames;

  return {
    mainMs: (mainAfter - mainBefore) / frames,
    framesPerSecond: (frames * 1_000) / (ended - began),
    drawn: (after.drawn - before.drawn) / frames,
  };
}

export async function benchSequence(pages: string): Promise<void> {
  const runs = sized({ tiny: 1, short: 1, full: 5 });
  const ms = sized({ tiny: 200, short: 1_500, full: 5_000 });
  const rows: string[][] = [];
  for (const { arrows, motion } of CASES.slice(0, sized({ tiny: 1, full: CASES.length }))) {
    const query = `?arrows=${arrows}&motion=${motion}`;
    const ours: Measured[] = [];
    const peer: Measured[] = [];
    for (let run = 0; run < runs; run++) {
      const chromium = await openChromium({ uncapped: false });
      ours.push(await measure(chromium, `${pages}/sequence.html${query}`, ms));
      peer.push(await measure(chromium, `${pages}/sequence-elements.html${query}`, ms));
      await chromium.close();
    }

    const of = (list: readonly Measured[], what: keyof Measured): number =>
      median(list.map((one) => one[what]));
    judgeDelay(`${whole(arrows)} arrows, ${motion}`, of(ours, "mainMs"), FRAME_MS);

    rows.push([
      whole(arrows),
      motion,
      of(ours, "mainMs").toFixed(2),
      of(ours, "framesPerSecond").toFixed(1),
      of(peer, "mainMs").toFixed(2),
      of(peer, "framesPerSecond").toFixed(1),
      whole(of(ours, "drawn")),
    ]);
  }

  const head = [
    "arrows",
    "window",
    "ours ms",
    "frames/s",
    "SVG elements ms",
    "frames/s",
    "in view",
  ];

  console.log(table("Sequence diagram: main thread per frame, window moving in each", head, rows));
}
