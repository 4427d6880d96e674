/** Plays an election or a drag in the demo, for our page or for force-graph. */
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { WebSocket } from "ws";
import type { Point } from "#viewer/core/base/index.ts";
import type { BenchPage, Screen } from "./bench-page.ts";
import type { MeasuredBrowser } from "./chromium.ts";
import { sized } from "./form.ts";
import { startCommand } from "./processes.ts";

export type Viewer = "ours" | "peer";

export interface Take {
  readonly scene: "election" | "drag";
  readonly screen: Screen;
  readonly who: Viewer;
}

/** Plays the scene until `over` settles. */
export type Act = (over: Promise<unknown>) => Promise<unknown>;

/** `hasHappened` says whether the leader changed, or the node followed the pointer. */
export type Played<Figures> = Figures & { readonly hasHappened: boolean };

const WARM_UP_MS = sized({ tiny: 0, full: 3_000 });
/** An emulated GPU compiles its shaders during these, which can take seconds. */
const FIRST_FRAMES = 10;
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

/** Runs in the page. */
async function passFrames(count: number): Promise<void> {
  for (let frame = 0; frame < count; frame++) await new Promise(requestAnimationFrame);
}

/** Runs in the page. The peer puts the node to be dragged in the middle. */
function pointAt(uuid: string): Point {
  const box =
    document.querySelector("#graph, #stage canvas")?.getBoundingClientRect() ?? new DOMRect();
  const at = Reflect.has(window, "raftglass") ? window.raftglass.placeOf(uuid) : undefined;
  return { x: box.left + (at?.x ?? box.width / 2), y: box.top + (at?.y ?? box.height / 2) };
}

/** Like a hand, it doesn't wait for the page. */
async function dragAround(page: BenchPage, from: Point, over: Promise<unknown>): Promise<void> {
  const mouse = (type: string, at: Point): Promise<unknown> =>
    page.send("Input.dispatchMouseEvent", { type, ...at, button: "left", clickCount: 1 });
  const sent = [mouse("mousePressed", from)];
  const began = performance.now();
  let at = from;
  const ended = over.then(() => false);
  while (await Promise.race([ended, sleep(POINTER.everyMs, true)])) {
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

/**
 * `measure` gets the page when it is ready, and calls `act`. Each take has a new page, because
 * a viewer's first election runs code that is still cold.
 */
export async function playScene<Figures>(
  chromium: MeasuredBrowser,
  pages: string,
  { scene, screen, who }: Take,
  measure: (page: BenchPage, act: Act) => Promise<Figures>,
): Promise<Played<Figures>> {
  const options = ["--no-chaos", "--export-port", "0", "--allow-origin", pages];
  const demo = await startCommand("demo", ...options);
  const { exporter = "" } = demo;
  const leader = (await findLeader(exporter)) ?? "";
  const page = await chromium.newPage(screen);
  if (who === "ours") {
    // Only a first visit makes the offline copy.
    await page.goto(`${demo.url}?offline=off`);
    await page.until((uuid) => window.raftglass.placeOf(uuid) !== undefined, leader);
  } else {
    const query = new URLSearchParams({ exporter, ...(scene === "drag" && { dragged: leader }) });
    await page.goto(`${pages}/events.html?${query.toString()}`);
    await page.until(() => window.bench.drawn > 0);
  }

  await page.evaluate(passFrames, FIRST_FRAMES);
  await sleep(WARM_UP_MS);
  const from = await page.evaluate(pointAt, leader);
  if (scene === "drag") {
    await page.send("Input.dispatchMouseEvent", { type: "mouseMoved", ...from });
  }

  const figures = await measure(page, (over) =>
    Promise.all([over, scene === "drag" ? dragAround(page, from, over) : crashLeader(demo.url)]),
  );

  const hasDragged =
    who === "ours"
      ? (await page.evaluate(pointAt, leader)).x !== from.x
      : await page.evaluate(() => document.querySelector("[data-dragged]") !== null);

  const hasElected = ((await findLeader(exporter)) ?? leader) !== leader;
  await page.close();
  demo.close();
  return { ...figures, hasHappened: scene === "drag" ? hasDragged : hasElected };
}
