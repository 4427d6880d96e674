/**
 * Measures the demo's election and a drag with the main thread throttled: the frames that reach the
 * screen, and how long that thread is busy. The throttle spares the compositor, so frames alone
 * would flatter a page that leaves its animations to it. Beside them force-graph, with the same
 * stream and the same moves of the pointer.
 */
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { WebSocket } from "ws";
import type { Point } from "../src/core/base/index.ts";
import type { BenchPage } from "./bench-page.ts";
import { type MeasuredBrowser, openChromium } from "./chromium.ts";
import { sized } from "./form.ts";
import { startCommand } from "./processes.ts";
import { median } from "./table.ts";
import { judgeChecks, judgeRatio } from "./targets.ts";

type Scene = "election" | "drag";
type Viewer = "ours" | "peer";

const SLOWDOWN = sized({ tiny: 1, full: 4 });
const PIXEL_RATIOS = sized({ tiny: [1], full: [1, 2] });
const LEAST_SHARE = 0.8;
const WARM_UP_MS = sized({ tiny: 0, full: 3_000 });
/** Covers the crash, the election and the new leader's first heartbeats. */
const WATCHED_MS = sized({ tiny: 200, full: 7_000 });
/** The pointer circles, and reports as often as a common mouse. */
const POINTER = { radius: 80, turnMs: 1_500, everyMs: 8 };

async function findLeader(exporter: string): Promise<string | undefined> {
  const socket = new WebSocket(exporter);
  const [text] = (await once(socket, "message")) as [Buffer];
  socket.terminate();
  const { data } = JSON.parse(text.toString()) as {
    data: { nodes: readonly { uuid: string; state: string }[] };
  };
  return data.nodes.find(({ state }) => state.includes("leader") && !state.includes("inactive"))
    ?.uuid;
}

/** The browser's clock and the main thread's time in tasks so far, both in seconds. */
async function readClocks(page: BenchPage): Promise<{ now: number; busy: number }> {
  const { metrics } = await page.send<{ metrics: readonly { name: string; value: number }[] }>(
    "Performance.getMetrics",
  );
  const valueOf = (metric: string): number =>
    metrics.find(({ name }) => name === metric)?.value ?? NaN;
  return { now: valueOf("Timestamp"), busy: valueOf("TaskDuration") };
}

/** Runs in the page. The peer puts the node to be dragged in the middle. */
function pointAt(uuid: string): Point {
  const box =
    document.querySelector("#graph, #stage canvas")?.getBoundingClientRect() ?? new DOMRect();
  const at = Reflect.has(window, "raftglass") ? window.raftglass.placeOf(uuid) : undefined;
  return { x: box.left + (at?.x ?? box.width / 2), y: box.top + (at?.y ?? box.height / 2) };
}

/** Like a hand, it doesn't wait for the page. */
async function dragAround(page: BenchPage, from: Point): Promise<void> {
  const mouse = (type: string, at: Point): Promise<unknown> =>
    page.send("Input.dispatchMouseEvent", { type, ...at, button: "left", clickCount: 1 });
  const sent = [mouse("mousePressed", from)];
  const began = performance.now();
  let at = from;
  while (performance.now() - began < WATCHED_MS) {
    await sleep(POINTER.everyMs);
    const angle = (2 * Math.PI * (performance.now() - began)) / POINTER.turnMs;
    at = {
      x: from.x + POINTER.radius * Math.sin(angle),
      y: from.y + POINTER.radius * (1 - Math.cos(angle)),
    };
    sent.push(mouse("mouseMoved", at));
  }
  await Promise.all([...sent, mouse("mouseReleased", at)]);
}

async function crashLeader(demo: string): Promise<void> {
  const { origin } = new URL(demo);
  const { status } = await fetch(`${origin}/demo/crash`, { method: "POST", headers: { origin } });
  if (status !== 200) throw new Error(`The demo answered the crash with status ${status}.`);
}

interface Measured {
  readonly framesPerSecond: number;
  readonly busyMsPerSecond: number;
  /** Whether the leader changed, or the node followed the pointer. */
  readonly hasHappened: boolean;
}

/** Each scene has a new page, because a viewer's first election runs code that is still cold. */
async function measure(
  chromium: MeasuredBrowser,
  pages: string,
  scene: Scene,
  pixelRatio: number,
  who: Viewer,
): Promise<Measured> {
  const options = ["--no-chaos", "--export-port", "0", "--allow-origin", pages];
  const demo = await startCommand("demo", ...options);
  const { exporter = "" } = demo;
  const leader = (await findLeader(exporter)) ?? "";
  const page = await chromium.newPage(pixelRatio);
  if (who === "ours") {
    // Only a first visit makes the offline copy.
    await page.goto(`${demo.url}?offline=off`);
    await page.until((uuid) => window.raftglass.placeOf(uuid) !== undefined, leader);
  } else {
    const query = new URLSearchParams({ exporter, ...(scene === "drag" && { dragged: leader }) });
    await page.goto(`${pages}/events.html?${query.toString()}`);
    await page.until(() => window.bench.drawn > 0);
  }
  await sleep(WARM_UP_MS);
  const from = await page.evaluate(pointAt, leader);
  if (scene === "drag")
    await page.send("Input.dispatchMouseEvent", { type: "mouseMoved", ...from });
  await page.send("Performance.enable");
  const trace = await chromium.traceFrames();
  await page.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
  const before = await readClocks(page);
  await Promise.all([
    sleep(WATCHED_MS),
    scene === "drag" ? dragAround(page, from) : crashLeader(demo.url),
  ]);
  const after = await readClocks(page);
  await page.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  const hasDragged =
    who === "ours"
      ? (await page.evaluate(pointAt, leader)).x !== from.x
      : await page.evaluate(() => document.querySelector("[data-dragged]") !== null);
  const hasElected = ((await findLeader(exporter)) ?? leader) !== leader;
  const frames = (await trace.stop()).filter((at) => at >= before.now && at < after.now);
  await page.close();
  demo.close();
  const seconds = after.now - before.now;
  return {
    framesPerSecond: frames.length / seconds,
    busyMsPerSecond: (1_000 * (after.busy - before.busy)) / seconds,
    hasHappened: scene === "drag" ? hasDragged : hasElected,
  };
}

function judgeRuns(what: string, runs: readonly Record<Viewer, Measured>[]): void {
  const frames = (who: Viewer): number => median(runs.map((run) => run[who].framesPerSecond));
  const busy = (who: Viewer): number => median(runs.map((run) => run[who].busyMsPerSecond));
  judgeRatio(
    `${what}: shown, compositor not slowed`,
    [frames("ours"), "frames/s"],
    [frames("peer"), "force-graph"],
    ["≥", LEAST_SHARE],
  );
  judgeRatio(`${what}: main thread busy`, [busy("ours"), "ms/s"], [busy("peer"), "force-graph"]);
}

export async function benchThrottled(pages: string): Promise<void> {
  const chromium = await openChromium({ uncapped: false });
  for (const scene of ["election", "drag"] as const) {
    const checks: boolean[] = [];
    for (const pixelRatio of PIXEL_RATIOS) {
      const runs: Record<Viewer, Measured>[] = [];
      for (let run = 0; run < sized({ tiny: 1, short: 1, full: 3 }); run++) {
        const ours = await measure(chromium, pages, scene, pixelRatio, "ours");
        const peer = await measure(chromium, pages, scene, pixelRatio, "peer");
        runs.push({ ours, peer });
        checks.push(ours.hasHappened && peer.hasHappened);
      }
      judgeRuns(`${scene}, pixel ratio ${pixelRatio}`, runs);
    }
    judgeChecks(`the ${scene} took place`, checks);
  }
  await chromium.close();
}
