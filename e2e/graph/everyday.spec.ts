/** The page that is watched for hours: the browser moves the packets, and nothing else runs. */
import type { Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
import { recordFlights, halfway, slowMessage } from "../support/flights.ts";
import { distance, middle } from "../support/raftglass.ts";
import { UUIDS, heartbeats } from "../support/wire.ts";

const [FIRST = "", SECOND = ""] = UUIDS;

declare const window: {
  asked: number;
  requestAnimationFrame: typeof requestAnimationFrame;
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

test("a packet flies between its nodes, also when they are dragged", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  await raftglass.idle();
  exporter.send(slowMessage(FIRST, SECOND));

  const away = async (): Promise<number> => {
    const packet = await halfway(page);
    const from = await raftglass.placeOf(FIRST);
    const to = await raftglass.placeOf(SECOND);
    // The arrow bends to its right, so that replies pass requests: the longer, the further.
    const { x, y } = middle([from, to]);
    const aside = 5 / distance(from, to) + 0.03;
    const halfPath = { x: x - (to.y - from.y) * aside, y: y + (to.x - from.x) * aside };
    return packet === undefined ? Infinity : distance(packet, halfPath);
  };

  await expect.poll(away).toBeLessThan(8);
  const before = await raftglass.placeOf(FIRST);
  await raftglass.graph.focus();
  await page.keyboard.press("Home");
  for (let times = 0; times < 5; times++) await page.keyboard.press("Shift+ArrowLeft");
  const moved = async () => distance(await raftglass.placeOf(FIRST), before);
  await expect.poll(moved).toBeGreaterThan(30);
  await expect.poll(away).toBeLessThan(8);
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

  // By a running clock, a packet's flight could be over before a slow machine draws the next frame.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 15_000);
  await page.clock.runFor(3_000);
  const flights = await recordFlights(page);
  const before = await asked();
  const records = await raftglass.records();
  exporter.send(...heartbeats());
  await expect.poll(() => raftglass.records()).toBe(records + 8);
  await page.clock.runFor(1_500);
  expect(await flights()).toHaveLength(8);
  await page.clock.resume();
  await raftglass.idle();

  // One for each message at most; a loop would ask for 36 in 600 ms, and for more if they differ.
  expect((await asked()) - before).toBeLessThan(16);
  // Arrows turn grey ten seconds after the last message.
  await page.clock.runFor(11_000);
  const landed = await asked();
  const painted = await raftglass.frames();
  await page.clock.runFor(5_000);

  // The strip of time moves once a second, the picture not at all. A loop would ask for 300.
  expect((await asked()) - landed).toBeLessThanOrEqual(10);
  expect(await raftglass.frames()).toBe(painted);

  // Nor once the silent picture is grey.
  await page.clock.fastForward(70_000);
  await page.clock.runFor(5_000);
  await expect(raftglass.summary).toContainText("seems to have slept");
  await raftglass.idle();
  const grey = await raftglass.frames();
  await page.clock.runFor(5_000);
  expect(await raftglass.frames()).toBe(grey);
  await expect.poll(() => page.evaluate(() => document.getAnimations().length)).toBe(0);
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
