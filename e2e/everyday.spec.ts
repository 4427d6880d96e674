/** The page that is watched for hours: the browser moves the packets, and nothing else runs. */
import type { Page } from "@playwright/test";
import { expect, test } from "./fixtures.ts";
import { recordFlights } from "./flights.ts";
import { nodesOf } from "./page-states.ts";
import { type Place, type Probe, distance, middle } from "./raftglass.ts";
import { UUIDS, event, heartbeats, state } from "./wire.ts";

const [FIRST = "", SECOND = ""] = UUIDS;

declare const window: {
  asked: number;
  requestAnimationFrame: typeof requestAnimationFrame;
  readonly raftglass: Probe;
};

/** Counts the animation frames that anything in the page asks for, by a clock that can run fast. */
async function countFrames(page: Page): Promise<() => Promise<number>> {
  await page.clock.install();
  await page.addInitScript(() => {
    const real = window.requestAnimationFrame.bind(window);
    window.asked = 0;
    window.requestAnimationFrame = (callback) => {
      window.asked += 1;
      return real(callback);
    };
  });
  return () => page.evaluate(() => window.asked);
}

/** Longer than a flight in the picture, and slow enough to look at it. */
function slowMessage(from = FIRST, to = SECOND): string {
  const message = JSON.parse(event(from, to, "write-request")) as { data: { event: object } };
  Object.assign(message.data.event, { latencyMs: 10_000 });
  return JSON.stringify(message);
}

/** Where the packet is halfway, in the pixels of the graph. */
function halfway(page: Page): Promise<Place | undefined> {
  return page.evaluate(() => {
    const flight = document.getAnimations().find(({ effect }) => {
      const { target } = effect as KeyframeEffect;
      return target instanceof HTMLCanvasElement;
    });
    const { target } = (flight?.effect ?? {}) as KeyframeEffect;
    const graph = document.querySelector("#graph")?.getBoundingClientRect();
    if (flight === undefined || !(target instanceof Element) || graph === undefined) {
      return undefined;
    }
    flight.pause();
    flight.currentTime = Number(flight.effect?.getTiming().duration) / 2;
    const { x, y, width, height } = target.getBoundingClientRect();
    return { x: x + width / 2 - graph.x, y: y + height / 2 - graph.y };
  });
}

test("a packet flies between its nodes, also when they are dragged", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  await raftglass.idle();
  exporter.send(slowMessage());
  const away = async (): Promise<number> => {
    const packet = await halfway(page);
    const halfPath = middle(await raftglass.places([FIRST, SECOND]));
    return packet === undefined ? Infinity : distance(packet, halfPath);
  };
  // Beside the line, so that replies pass requests.
  await expect.poll(away).toBeLessThan(8);
  const before = await raftglass.placeOf(FIRST);
  await raftglass.graph.focus();
  await page.keyboard.press("Home");
  for (let times = 0; times < 5; times++) await page.keyboard.press("Shift+ArrowLeft");
  const moved = async () => distance(await raftglass.placeOf(FIRST), before);
  await expect.poll(moved).toBeGreaterThan(30);
  await expect.poll(away).toBeLessThan(8);
});

test("a packet passes under the names", async ({ page, raftglass, exporter }) => {
  exporter.greeting = [state(...nodesOf(25))];
  await raftglass.open(exporter.address);
  await raftglass.complete();
  await raftglass.idle();
  exporter.send(slowMessage("node-1", "node-18"));
  await expect.poll(() => halfway(page)).toBeDefined();
  const [graph, name] = await Promise.all([
    raftglass.graph.boundingBox(),
    page.evaluate(() => window.raftglass.names.find((box) => box.name === "node-5")),
  ]);
  if (graph === null || name === undefined) throw new Error("node-5 has no name in the picture");
  const { left, top, right, bottom } = name;
  // The letters' beginning: beside them a wire may fade meanwhile, and fonts differ in width.
  const clip = {
    x: graph.x + left + 2,
    y: graph.y + top,
    width: (right - left) / 2,
    height: bottom - top,
  };
  const packet = page.locator("#graph > div > canvas").first();
  /** Moves the packet to that part of its path; true when its middle is on the name. */
  const fly = (progress: number): Promise<boolean> =>
    packet.evaluate(
      (element, { at, box }) => {
        const [flight] = element.getAnimations();
        if (flight === undefined) throw new Error("the packet has landed");
        flight.currentTime = Number(flight.effect?.getTiming().duration) * at;
        const { x, y, width, height } = element.getBoundingClientRect();
        const [dx, dy] = [x + width / 2 - box.x, y + height / 2 - box.y];
        return dx > 0 && dy > 0 && dx < box.width && dy < box.height;
      },
      { at: progress, box: clip },
    );
  await fly(0);
  const before = await page.screenshot({ clip });
  let covered = 0;
  for (let progress = 0; progress < 1; progress += 0.04) {
    if (!(await fly(progress))) continue;
    covered += 1;
    expect((await page.screenshot({ clip })).equals(before)).toBe(true);
  }
  expect(covered).toBeGreaterThan(1);
});

test("heartbeats need no loop of frames, and nothing is drawn after the last packet", async ({
  page,
  raftglass,
  exporter,
}) => {
  const asked = await countFrames(page);
  await raftglass.show(exporter.address);
  await raftglass.complete();
  await raftglass.idle();
  await page.clock.runFor(3_000);
  const flights = await recordFlights(page);
  const before = await asked();
  exporter.send(...heartbeats());
  await expect.poll(flights).toHaveLength(8);
  await raftglass.idle();
  // One for each message at most; a loop would ask for 36 in 600 ms, and for more if they differ.
  expect((await asked()) - before).toBeLessThan(16);
  // The wires stay for two seconds after the last message; after six the roles are the last known.
  await page.clock.runFor(7_000);
  const [landed, painted] = [await asked(), await raftglass.frames()];
  await page.clock.runFor(5_000);
  // The strip of time moves once a second, the picture not at all. A loop would ask for 300.
  expect((await asked()) - landed).toBeLessThanOrEqual(10);
  expect(await raftglass.frames()).toBe(painted);
});

test("paused, nothing runs while messages arrive", async ({ page, raftglass, exporter }) => {
  const asked = await countFrames(page);
  await raftglass.show(exporter.address);
  await raftglass.complete();
  await raftglass.graph.focus();
  await page.keyboard.press("Space");
  const records = await raftglass.records();
  const watch = async (seconds: number): Promise<void> => {
    for (let second = 0; second < seconds; second++) {
      exporter.send(...heartbeats());
      await page.clock.runFor(1_000);
    }
  };
  await watch(3);
  const before = await asked();
  await watch(5);
  expect(await asked()).toBe(before);
  await page.keyboard.press("Space");
  await expect.poll(() => raftglass.records()).toBeGreaterThan(records + 60);
});
