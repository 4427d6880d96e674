/**
 * Measures what most people watch for hours: five nodes with heartbeats once a second, the whole
 * page open, and the playground with the same. Beside them force-graph with the same messages, and
 * a page that only receives them. A scene with a write each second measures the replicated log,
 * and one like pfsd's the election timers.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { briskCluster } from "#classroom/core/exercises/index.ts";
import { encodeRun } from "#classroom/core/simulation/index.ts";
import type { BenchPage } from "./bench-page.ts";
import { type MeasuredBrowser, openChromium } from "./chromium.ts";
import { type Exporter, startExporter } from "./processes.ts";
import { median } from "./table.ts";
import { judgeAmount, judgeRatio } from "./targets.ts";
import { type Sites, type Who, openViewer } from "./viewer.ts";
import { sized } from "./form.ts";

/** The most that ours may cost, as a share of force-graph with heartbeats. */
const TARGETS = { live: 0.45, paused: 0.2, quiet: 0.2, playground: 0.9 } as const;
const TIMERS_TARGET = 0.7;
type Phase = keyof typeof TARGETS;
const PHASES: Readonly<Record<Phase, string>> = {
  live: "live",
  paused: "paused, while messages arrive",
  quiet: "live, nothing in flight",
  playground: "simulated, in the playground",
};
/** Until a new page has compiled what is hot, and loaded what comes late. */
const WARM_UP_S = sized({ tiny: 0, full: 3 });
/** From the last message until its packet has landed and all figures are at rest. */
const REST_MS = sized({ tiny: 100, full: 2_500 });
const WATCHED_MS = sized({ tiny: 200, short: 3_000, full: 5_000 });
const SECONDS = sized({ tiny: 1, short: 4, full: 10 });
const RUNS = sized({ tiny: 1, short: 1, full: 5 });

/** Processor milliseconds of all of the browser's processes, for each second of that. */
async function costOf(chromium: MeasuredBrowser, watched: Promise<unknown>): Promise<number> {
  const cpu = chromium.cpuMs();
  const began = performance.now();
  await watched;
  return ((chromium.cpuMs() - cpu) * 1_000) / (performance.now() - began);
}

async function withViewer<T>(
  chromium: MeasuredBrowser,
  sites: Sites,
  who: Who,
  watch: (page: BenchPage, exporter: Exporter) => Promise<T>,
): Promise<T> {
  const exporter = await startExporter();
  const page = await openViewer(chromium, sites, who, exporter.url);
  // Once, the page is cached for use without a network.
  if (who === "ours") await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
  await exporter.send({ type: "heartbeats", seconds: WARM_UP_S });
  const result = await watch(page, exporter);
  await page.close();
  exporter.close();
  return result;
}

function otherCost(
  chromium: MeasuredBrowser,
  sites: Sites,
  who: Who,
  seconds: number,
): Promise<number> {
  return withViewer(chromium, sites, who, (_page, exporter) =>
    costOf(chromium, exporter.send({ type: "heartbeats", seconds })),
  );
}

interface Ours extends Readonly<Record<Exclude<Phase, "playground">, number>> {
  /** Painted while nothing was in flight. */
  readonly frames: number;
}

function ourCosts(chromium: MeasuredBrowser, sites: Sites, seconds: number): Promise<Ours> {
  return withViewer(chromium, sites, "ours", async (page, exporter) => {
    const beat = () => exporter.send({ type: "heartbeats", seconds });
    const live = await costOf(chromium, beat());
    await sleep(REST_MS);
    const painted = () => page.evaluate(() => window.raftglass.frames);
    const before = await painted();
    const quiet = await costOf(chromium, sleep(WATCHED_MS));
    const frames = (await painted()) - before;
    await page.evaluate(() => document.getElementById("graph")?.focus());
    const space = { key: " ", code: "Space", windowsVirtualKeyCode: 32 };
    await page.send("Input.dispatchKeyEvent", { ...space, type: "rawKeyDown" });
    await page.send("Input.dispatchKeyEvent", { ...space, type: "keyUp" });
    await page.until(() => window.raftglass.isPaused);
    await exporter.send({ type: "heartbeats", seconds: 1 });

    return { live, quiet, frames, paused: await costOf(chromium, beat()) };
  });
}

/** The cost of a write each second, and how often the page's log changes once the writes end. */
function writeCosts(chromium: MeasuredBrowser, sites: Sites, seconds: number, hasLog: boolean) {
  return withViewer(chromium, sites, "ours", async (page, exporter) => {
    await exporter.send({ type: "writes", seconds: 1 });
    await page.until((wanted) => {
      const toggle = document.querySelector<HTMLElement>(".log-toggle");
      if (toggle?.ariaExpanded === String(wanted)) return true;
      toggle?.click();
      return false;
    }, hasLog);

    if (hasLog) await page.until(() => document.querySelector(".log-row .committed") !== null);
    // Until the columns are full, and move with each write.
    await exporter.send({ type: "writes", seconds: 2 * WARM_UP_S });
    const cost = await costOf(chromium, exporter.send({ type: "writes", seconds }));
    if (!hasLog) return { cost, changes: 0 };

    await sleep(REST_MS);
    return { cost, changes: await page.evaluate(countLogChanges, WATCHED_MS) };
  });
}

interface Timed {
  readonly cost: number;
  /** Painted while only heartbeats came. */
  readonly frames: number;
}

function timerCosts(chromium: MeasuredBrowser, sites: Sites, seconds: number): Promise<Timed> {
  return withViewer(chromium, sites, "ours", async (page, exporter) => {
    // The nodes make room for the rings, and the log appears.
    await exporter.send({ type: "pfsd", seconds: 3 + WARM_UP_S });
    await page.until(() => document.querySelectorAll(".election-timer").length === 4);

    const painted = () => page.evaluate(() => window.raftglass.frames);
    const before = await painted();
    const cost = await costOf(chromium, exporter.send({ type: "pfsd", seconds }));
    return { cost, frames: (await painted()) - before };
  });
}

function judgeTimers(timed: readonly Timed[], peer: readonly number[]): void {
  judgeRatio(
    "live, with pfsd's timers",
    [median(timed.map(({ cost }) => cost)), "ms/s"],
    [median(peer), "force-graph"],
    ["≤", TIMERS_TARGET],
  );
  judgeAmount(
    "painted while timers run",
    [median(timed.map(({ frames }) => frames)), "frames"],
    ["≤", 0],
  );
}

/** Runs in the page. */
function countLogChanges(ms: number): Promise<number> {
  let changes = 0;
  const everything = { subtree: true, childList: true, attributes: true, characterData: true };
  const log = document.querySelector(".replicated-log") ?? document;
  new MutationObserver(() => {
    changes += 1;
  }).observe(log, everything);
  return new Promise((resolve) => void setTimeout(() => resolve(changes), ms));
}

/** Its leader sends the same four heartbeats a second, and gets four replies. */
async function playgroundCost(chromium: MeasuredBrowser, sites: Sites, seconds: number) {
  const page = await chromium.newPage();
  const actions = [{ at: 0, action: { type: "time-out-now", node: 1 } }] as const;
  await page.goto(`${sites.app}#run=${encodeRun({ setup: briskCluster(1), actions, until: 3e6 })}`);
  await page.until(() => document.querySelector(".ring-server") !== null);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));

  await page.until(() => {
    const button = document.querySelector<HTMLElement>(".play-pause");
    const isPlaying = button?.textContent.includes("Pause") === true;
    if (!isPlaying) button?.click();
    return isPlaying;
  });

  await page.until(() => document.querySelector(".message")?.getAnimations().length === 1);
  await sleep(WARM_UP_S * 1_000);
  const cost = await costOf(chromium, sleep(seconds * 1_000));
  await page.close();

  return cost;
}

/** Only the rows of the timers. */
export async function benchEverydayTimers(sites: Sites): Promise<void> {
  const timed: Timed[] = [];
  const peer: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    const chromium = await openWarmChromium(sites);
    peer.push(await otherCost(chromium, sites, "events", SECONDS));
    timed.push(await timerCosts(chromium, sites, SECONDS));
    await chromium.close();
  }

  judgeTimers(timed, peer);
}

/** A new browser has much to do: the page that is measured last must not gain by it. */
async function openWarmChromium(sites: Sites): Promise<MeasuredBrowser> {
  const chromium = await openChromium({ uncapped: false });
  await otherCost(chromium, sites, "bare", sized({ tiny: 0, full: 1 }));
  return chromium;
}

export async function benchEveryday(sites: Sites): Promise<void> {
  const timed: Timed[] = [];
  const ours: (Ours & { readonly playground: number })[] = [];
  const peer: number[] = [];
  const writes: { cost: number; changes: number; folded: number }[] = [];
  const empty: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    const chromium = await openWarmChromium(sites);
    peer.push(await otherCost(chromium, sites, "events", SECONDS));
    const watching = await ourCosts(chromium, sites, SECONDS);
    ours.push({ ...watching, playground: await playgroundCost(chromium, sites, SECONDS) });
    const folded = await writeCosts(chromium, sites, SECONDS, false);
    writes.push({ ...(await writeCosts(chromium, sites, SECONDS, true)), folded: folded.cost });
    timed.push(await timerCosts(chromium, sites, SECONDS));
    empty.push(
      await otherCost(chromium, sites, "bare", sized({ tiny: 1, short: 1, full: SECONDS })),
    );
    await chromium.close();
  }

  for (const phase of ["live", "paused", "quiet", "playground"] as const) {
    const cost = median(ours.map((each) => each[phase]));
    judgeRatio(PHASES[phase], [cost, "ms/s"], [median(peer), "force-graph"], ["≤", TARGETS[phase]]);
  }

  judgeAmount(
    "painted while quiet",
    [median(ours.map(({ frames }) => frames)), "frames"],
    ["≤", 0],
  );

  judgeTimers(timed, peer);

  const of = (name: keyof (typeof writes)[number]): number =>
    median(writes.map((run) => run[name]));

  judgeRatio(
    "writes, with the log",
    [of("cost"), "ms/s"],
    [of("folded"), "log folded"],
    ["≤", 1.2],
  );

  judgeAmount("log redrawn while quiet", [of("changes"), "times"], ["≤", 0]);
  console.log(`\nA page that only receives the heartbeats: ${median(empty).toFixed(0)} ms/s.`);
}
